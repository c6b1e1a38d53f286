<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>deploy</artifactId><version>0.8.0</version></parent>
  <artifactId>system-tests</artifactId>
  <name>Lockstep :: Deploy :: System tests</name>
  <description>Chaos and soak runs and benchmarks, which the launcher loads by class name; tests of the pages, the alert rules and the Helm chart</description>
  <properties>
    <!-- Two JVMs could pick the same port range for their instances. -->
    <test.forks>1</test.forks>
  </properties>

  <dependencies>
    <!-- First, so that tests use the launcher's logback.xml. -->
    <dependency><groupId>io.lockstep</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><scope>test</scope></dependency>
    <!-- The Helm tests render the chart, and parse its settings with the processes' own classes. -->
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>settlement-bridge</artifactId><scope>test</scope></dependency>
    <!-- The page tests drive Chromium, against one node, a gateway and the live market. -->
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>market</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
