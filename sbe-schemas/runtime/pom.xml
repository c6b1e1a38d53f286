<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.8.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>runtime</artifactId>
  <name>Lockstep :: Runtime</name>
  <properties>
    <maven.compiler.release>${client.java.release}</maven.compiler.release>
    <test.jit>${test.jit.hot}</test.jit>
  </properties>
  <description>The media driver, idle strategies, clocks and key files that the client and the servers share</description>
  <dependencies>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-archive</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
