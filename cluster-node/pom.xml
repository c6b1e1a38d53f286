<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.lockstep</groupId><artifactId>lockstep</artifactId><version>0.8.0</version></parent>
  <artifactId>cluster-node</artifactId>
  <name>Lockstep :: Cluster Node</name>
  <properties>
    <test.forks>${test.forks.node}</test.forks>
    <test.jit>${test.jit.hot}</test.jit>
    <mutation.tests>*.MoneyCommandHandlerTest,*.ApprovalTest,*.ControlEdgesTest,*.RestoreClosureTest,*.ApiKeyCommandsTest,*ScenarioTest,*.AccessTableTest,*.AccountIngressTest,*.AttributionTest,*.DeduplicatorTest,*.DisconnectTest,*.IngressAdapterTest,*.OrderLifeTest,*.ProofVerifierTest,*.QuoteIngressTest,*.UBSCoreTest,*.ClosureTest,*.ClosedOrdersTest,*.OpenOrderIndexTest,*.MalformedMessageTest,*.GoldenRunTest</mutation.tests>
  </properties>
  <dependencies>
    <dependency><groupId>io.lockstep</groupId><artifactId>sbe-schemas</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
      <plugin>
        <!-- With io.lockstep.testing the tests of other modules start a cluster, with the others they play random commands. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>testing</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes>
                <include>io/lockstep/testing/**</include>
                <include>io/lockstep/core/**</include>
                <include>io/lockstep/service/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
