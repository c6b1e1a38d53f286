<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.8.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>exchange-core</artifactId>
  <name>Lockstep :: Benchmarks :: exchange-core</name>
  <description>Runs exchange-core. Its libraries of 2020 live here alone: nothing depends on this module</description>

  <properties>
    <!-- exchange-core (Apache License 2.0), and the libraries that the root pins to versions it was never built for. -->
    <exchange-core.version>0.5.3</exchange-core.version>
    <agrona.version>1.4.1</agrona.version>
    <slf4j.version>1.7.36</slf4j.version>
  </properties>

  <dependencies>
    <!-- The streams and the clock. Not what our core needs: those classes are never loaded here. -->
    <dependency>
      <groupId>io.lockstep</groupId><artifactId>engines</artifactId><version>${project.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>exchange.core2</groupId><artifactId>exchange-core</artifactId><version>${exchange-core.version}</version></dependency>
    <!-- Its warnings about refused orders would be timed with them. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <!-- .ci/run chooses these tests by name. Without this line it would pass when the name finds none. -->
        <configuration><failIfNoSpecifiedTests>true</failIfNoSpecifiedTests></configuration>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
