<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.8.0</version></parent>
  <artifactId>settlement-bridge</artifactId>
  <name>Lockstep :: Settlement Bridge</name>
  <properties>
    <test.forks>${test.forks.bridge}</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>projection</artifactId></dependency>
    <dependency>
      <!-- Only its SBE client, for loss apply. -->
      <groupId>io.lockstep</groupId><artifactId>tools</artifactId>
      <exclusions><exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>net.openhft</groupId><artifactId>chronicle-queue</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.cassandra</groupId><artifactId>java-driver-core-shaded</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Tests read the bridge's tables through the gateway. -->
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>com.datastax.oss.simulacron</groupId><artifactId>simulacron-native-server</artifactId>
      <version>${simulacron.version}</version><scope>test</scope>
    </dependency>
    <!-- A test's proxy extends a class of the driver, whose annotations javac must find. -->
    <dependency>
      <groupId>com.github.stephenc.jcip</groupId><artifactId>jcip-annotations</artifactId>
      <version>${jcip.version}</version><scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Chronicle's jars name each other in their manifests by paths that exist in no Maven repository. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append"><arg>-Xlint:-path</arg></compilerArgs>
        </configuration>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
