<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.8.0</version></parent>
  <artifactId>client-gateway</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep :: Client and Gateway</name>
  <modules>
    <module>client</module>
    <module>projection</module>
    <module>gateway</module>
    <module>tools</module>
    <module>market</module>
  </modules>
</project>
