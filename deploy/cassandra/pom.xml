<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent on purpose: the root's pins (Agrona, Chronicle Queue, Jackson, SLF4J, Logback) would replace the versions
       that this Cassandra release was made with. So its own pins stand here, and only here. -->
  <groupId>io.lockstep</groupId>
  <artifactId>deploy-cassandra</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>Lockstep :: Deploy :: Cassandra server</name>
  <description>No code: the classpath of a real CQL store, kept away from the classpaths of our own processes</description>
  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <cassandra.version>5.0.9</cassandra.version>
    <jamm.version>0.4.0</jamm.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.apache.cassandra</groupId><artifactId>cassandra-all</artifactId><version>${cassandra.version}</version>
      <exclusions>
        <!-- A profiler behind nodetool, which is not used here; some of its poms are broken. -->
        <exclusion><groupId>org.gridkit.jvmtool</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- The launcher also loads it as a Java agent, as Cassandra's own start script does. -->
    <dependency><groupId>com.github.jbellis</groupId><artifactId>jamm</artifactId><version>${jamm.version}</version></dependency>
  </dependencies>
  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
        <executions>
          <execution>
            <id>classpath</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
