<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>deploy</artifactId><version>0.8.0</version></parent>
  <artifactId>launcher</artifactId>
  <name>Lockstep :: Deploy :: Launcher</name>
  <properties>
    <!-- Ports.pickFree skips a range in which the other JVM has bound a port. -->
    <test.forks>${test.forks.launcher}</test.forks>
    <!-- Starts the longest test, TradeThroughStoresTest, before those of the subpackages. -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
  </properties>

  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>tools</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>market</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.cassandra</groupId><artifactId>java-driver-core-shaded</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><scope>test</scope></dependency>
    <!-- Only for the build order: the tests start these two from their classpath files. -->
    <dependency>
      <groupId>io.lockstep</groupId><artifactId>deploy-kafka</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.lockstep</groupId><artifactId>deploy-cassandra</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <!-- The subcommands of admin come from the gateway's routes, without a dependency on its classes. -->
        <directory>../../client-gateway/gateway/src/main/resources/io/lockstep/gateway/api</directory>
        <includes><include>admin-routes.json</include></includes>
        <targetPath>io/lockstep/deploy/command/admin</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
