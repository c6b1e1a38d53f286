<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>client-gateway</artifactId><version>0.8.0</version></parent>
  <artifactId>market</artifactId>
  <name>Lockstep :: Live Market</name>
  <description>The simulated market, and the replay of files</description>
  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>tools</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <!-- Tests trade on a real exchange. -->
    <dependency><groupId>io.lockstep</groupId><artifactId>gateway</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
      <plugin>
        <!-- The fixture on which the system tests open the gateway's pages. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>testing</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes><include>io/lockstep/market/TestMarket*</include><include>io/lockstep/market/NewMarket*</include></includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
