<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>client-gateway</artifactId><version>0.8.0</version></parent>
  <artifactId>client</artifactId>
  <name>Lockstep :: Client</name>
  <properties>
    <maven.compiler.release>${client.java.release}</maven.compiler.release>
    <test.jit>${test.jit.hot}</test.jit>
  </properties>
  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>sbe-schemas</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>runtime</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><scope>test</scope></dependency>
    <dependency><groupId>uk.co.real-logic</groupId><artifactId>sbe-tool</artifactId><scope>test</scope></dependency>
    <!-- A real node for the tests of the packaged client. -->
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries><Automatic-Module-Name>io.lockstep.client</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- Sources and Javadoc for those who embed the client. After packaging, so that deploy/lockstep need not wait for them. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId>
        <executions><execution><phase>verify</phase><goals><goal>jar-no-fork</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId>
        <!-- A tag is written only where it adds a fact. -->
        <configuration><doclint>all,-missing</doclint></configuration>
        <executions><execution><phase>verify</phase><goals><goal>jar</goal></goals></execution></executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
