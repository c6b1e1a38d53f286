<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.8.0</version></parent>
  <artifactId>deploy</artifactId>
  <packaging>pom</packaging>
  <name>Lockstep :: Deploy</name>
  <modules>
    <module>launcher</module>
    <module>system-tests</module>
    <!-- Last: it packs what the others built. -->
    <module>package</module>
  </modules>
  <profiles>
    <profile>
      <!-- mvn package -Ppackages: a .deb and a container image too. -->
      <id>packages</id>
      <modules>
        <module>package/installers</module>
      </modules>
    </profile>
  </profiles>
</project>
