<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>client-gateway</artifactId><version>0.8.0</version></parent>
  <artifactId>projection</artifactId>
  <name>Lockstep :: Event Projection</name>
  <description>The event dispatcher, reference data and open orders; not a released API</description>
  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
