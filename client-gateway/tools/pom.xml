<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>client-gateway</artifactId><version>0.8.0</version></parent>
  <artifactId>tools</artifactId>
  <name>Lockstep :: Tool clients</name>
  <description>The HTTP, WebSocket, FIX and SBE clients that all tools share</description>
  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <!-- A test trades on a real exchange. -->
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
