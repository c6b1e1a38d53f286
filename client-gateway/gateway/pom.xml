<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>client-gateway</artifactId><version>0.8.0</version></parent>
  <artifactId>gateway</artifactId>
  <name>Lockstep :: Gateway</name>
  <properties>
    <mutation.tests>*.ApiKeyStoreTest,*.KeySealerTest,*.KeyFileReconcilerTest,*.SessionKeyTest,*.SignerVerifierTest,*.KeyFileUpgradeTest,*.SignatureTest,*.RecvWindowValidatorTest,*.PublicKeyCredentialTest,*.ApiRequestFilterTest</mutation.tests>
  </properties>
  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>projection</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.apache.cassandra</groupId><artifactId>java-driver-core-shaded</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency>
      <groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <!-- A FIX client that shares no code with the gateway. -->
    <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-core</artifactId></dependency>
    <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fix44</artifactId></dependency>
    <!-- A test listens while nodes and gateways come and go. -->
    <dependency><groupId>io.lockstep</groupId><artifactId>tools</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
