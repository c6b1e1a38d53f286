<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.lockstep</groupId>
  <artifactId>lockstep</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>Lockstep</name>
  <description>A replicated, low-latency exchange core</description>

  <modules>
    <module>sbe-schemas</module>
    <module>sbe-schemas/runtime</module>
    <module>sbe-schemas/server-runtime</module>
    <module>cluster-node</module>
    <module>client-gateway</module>
    <!-- Before the bridge, whose tests run against these. -->
    <module>deploy/kafka</module>
    <module>deploy/cassandra</module>
    <module>settlement-bridge</module>
    <module>benchmarks</module>
    <module>benchmarks/engines</module>
    <module>deploy</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <!-- For the jars on a firm's class path, because programs written against a release may run on Java 17. -->
    <client.java.release>17</client.java.release>

    <!-- The field's own parts -->
    <aeron.version>1.51.0</aeron.version>
    <!-- The release that this Aeron is built with. With 2.7.2, a client that is closed from its error handler can hang. -->
    <agrona.version>2.4.1</agrona.version>
    <sbe.version>1.38.1</sbe.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jmh.version>1.37</jmh.version>
    <chronicle-queue.version>2026.4</chronicle-queue.version>
    <kafka.version>4.4.0</kafka.version>
    <cql-driver.version>4.19.3</cql-driver.version>
    <!-- Cassandra's own version stands in deploy/cassandra/pom.xml, which must not inherit the pins below. -->

    <!-- Gateway, tools, logging -->
    <netty.version>4.2.22.Final</netty.version>
    <quickfixj.version>2.3.2</quickfixj.version>
    <jackson.version>3.3.1</jackson.version>
    <jackson2.version>2.23.1</jackson2.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>

    <!-- Tests -->
    <junit.version>5.14.5</junit.version>
    <awaitility.version>4.4.1</awaitility.version>
    <simulacron.version>0.12.0</simulacron.version>
    <jcip.version>1.0-1</jcip.version>
    <zero-allocation-hashing.version>2026.1</zero-allocation-hashing.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <!-- Not in dependencyManagement, which would replace the version 2 that CycloneDX needs. -->
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <selenium.version>4.55.0</selenium.version>
    <japicmp.version>1.1.0</japicmp.version>
    <xz.version>1.13</xz.version>
    <!-- Has Helm itself inside, in a native library of 28 MB. -->
    <helm-java.version>0.0.21</helm-java.version>

    <!-- What puts the package together -->
    <commons-compress.version>1.28.0</commons-compress.version>
    <cyclonedx.version>13.5.0</cyclonedx.version>

    <!-- Plugins -->
    <surefire.version>3.7.0</surefire.version>
    <pitest.version>1.30.2</pitest.version>
    <pitest-junit5.version>1.2.3</pitest-junit5.version>
    <checkstyle.version>14.6.0</checkstyle.version>

    <!-- One line to open what Agrona, the archive's checksums and Chronicle Queue reach into. -->
    <jvm.opens>--add-opens java.base/jdk.internal.misc=ALL-UNNAMED --add-opens java.base/java.util.zip=ALL-UNNAMED --add-opens java.base/sun.nio.ch=ALL-UNNAMED --add-opens java.base/java.lang.reflect=ALL-UNNAMED --add-exports java.base/jdk.internal.ref=ALL-UNNAMED</jvm.opens>
    <!-- JUnit tags. The profile system runs the first; docs/internals/testing.md has the command for the second. -->
    <test.excludedGroups>system,alerts,long</test.excludedGroups>
    <test.groups></test.groups>
    <test.jvmArgs></test.jvmArgs>
    <!-- Many tests wait for a timeout or a process, so several JVMs share a module's test classes. -->
    <test.forks>2</test.forks>
    <test.forks.node>2</test.forks.node>
    <test.forks.bridge>3</test.forks.bridge>
    <test.forks.launcher>2</test.forks.launcher>
    <!-- Most tests end before C2 repays its processor time. Those of the off-heap and allocation-free code keep it. -->
    <test.jit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.jit>
    <test.jit.hot></test.jit.hot>
    <!-- The tests of the profile mutation. A module sets its own. -->
    <mutation.tests>none</mutation.tests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.lockstep</groupId><artifactId>sbe-schemas</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>projection</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>engines</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>tools</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>market</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>settlement-bridge</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>cluster-node</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>io.lockstep</groupId><artifactId>server-runtime</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>

      <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-archive</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>${agrona.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency>
        <groupId>net.openhft</groupId><artifactId>chronicle-queue</artifactId><version>${chronicle-queue.version}</version>
        <exclusions>
          <!-- Telemetry: a settlement process must not call home. -->
          <exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.cassandra</groupId><artifactId>java-driver-core-shaded</artifactId><version>${cql-driver.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${netty.version}</version></dependency>
      <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-core</artifactId><version>${quickfixj.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fix44</artifactId><version>${quickfixj.version}</version><scope>test</scope></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <!-- Jackson 2 is for Kafka, CycloneDX and Simulacron. Both versions share the annotations. -->
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson2.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson2.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.23</version></dependency>
      <dependency><groupId>de.siegmar</groupId><artifactId>fastcsv</artifactId><version>${fastcsv.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>

      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId><version>${cyclonedx.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version><scope>test</scope></dependency>
      <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><version>${helm-java.version}</version><scope>test</scope></dependency>
      <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>${xz.version}</version></dependency>
      <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><version>${japicmp.version}</version><scope>test</scope></dependency>
      <dependency><groupId>uk.co.real-logic</groupId><artifactId>sbe-tool</artifactId><version>${sbe.version}</version><scope>test</scope></dependency>
      <dependency><groupId>net.openhft</groupId><artifactId>zero-allocation-hashing</artifactId><version>${zero-allocation-hashing.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <configuration>
            <archive>
              <manifestEntries>
                <Add-Opens>java.base/jdk.internal.misc java.base/java.util.zip</Add-Opens>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <!-- A module that names this plugin writes target/classpath.txt, from which the launcher starts its process. -->
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
          <executions>
            <execution>
              <id>classpath</id>
              <phase>package</phase>
              <goals><goal>build-classpath</goal></goals>
              <configuration>
                <outputFile>${project.build.directory}/classpath.txt</outputFile>
                <includeScope>runtime</includeScope>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin><groupId>org.vafer</groupId><artifactId>jdeb</artifactId><version>1.15</version></plugin>
        <plugin><groupId>com.google.cloud.tools</groupId><artifactId>jib-maven-plugin</artifactId><version>3.5.4</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.9.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-this-escape</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>${surefire.version}</version>
          <configuration>
            <argLine>${jvm.opens} -Djava.io.tmpdir=${project.build.directory} -XX:+UseSerialGC -XX:+UseTransparentHugePages -Xmx1g -XX:MetaspaceSize=256m --enable-native-access=ALL-UNNAMED -Dagrona.strict.alignment.checks=false -Dlockstep.memory.poison=true -Dchronicle.analytics.disable=true -Dsun.net.httpserver.nodelay=true -Dlockstep.fork=${surefire.forkNumber} -Dlockstep.forks=${test.forks} ${test.jit} ${test.jvmArgs}</argLine>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
            <groups>${test.groups}</groups>
            <forkCount>${test.forks}</forkCount>
            <!-- The file system's order differs between clones, and can leave the longest class to run alone at the end. -->
            <runOrder>alphabetical</runOrder>
            <trimStackTrace>false</trimStackTrace>
            <failIfNoTests>false</failIfNoTests>
            <systemPropertyVariables>
              <junit.jupiter.execution.timeout.default>120 s</junit.jupiter.execution.timeout.default>
              <junit.jupiter.execution.timeout.mode>disabled_on_debug</junit.jupiter.execution.timeout.mode>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <!-- Tests of what was packaged: classes named *IT. -->
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>${surefire.version}</version>
          <executions>
            <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
          </executions>
          <configuration>
            <argLine>${jvm.opens} -Djava.io.tmpdir=${project.build.directory} -XX:+UseSerialGC -XX:+UseTransparentHugePages -Xmx1g ${test.jit.hot} ${test.jvmArgs}</argLine>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
            <groups>${test.groups}</groups>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables>
              <maven.home>${maven.home}</maven.home>
              <maven.repository>${settings.localRepository}</maven.repository>
              <project.version>${project.version}</project.version>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-checkstyle-plugin</artifactId><version>3.6.0</version>
          <dependencies>
            <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${checkstyle.version}</version></dependency>
          </dependencies>
          <configuration>
            <configLocation>${maven.multiModuleProjectDirectory}/.mvn/checkstyle/checkstyle.xml</configLocation>
            <propertyExpansion>config_loc=${maven.multiModuleProjectDirectory}/.mvn/checkstyle</propertyExpansion>
            <sourceDirectories>
              <sourceDirectory>${project.basedir}/src/main/java</sourceDirectory>
              <sourceDirectory>${project.basedir}/src/test/java</sourceDirectory>
            </sourceDirectories>
            <includeTestSourceDirectory>true</includeTestSourceDirectory>
            <consoleOutput>true</consoleOutput>
            <failsOnError>true</failsOnError>
            <violationSeverity>warning</violationSeverity>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>toolchain</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Checkstyle uses one core for over a minute, so it is a step of its own in CI. -->
      <id>lint</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-checkstyle-plugin</artifactId>
            <executions>
              <execution><id>house</id><phase>validate</phase><goals><goal>check</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Only the tests that start nodes, stores or a browser, or that take long. -->
      <id>system</id>
      <properties>
        <test.groups>system</test.groups>
        <test.excludedGroups></test.excludedGroups>
        <test.jit.hot>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.jit.hot>
        <!-- These tests wait for many elections. -->
        <test.forks.node>3</test.forks.node>
        <!-- Two cores carry only two stores, or one whole exchange. -->
        <test.forks.bridge>2</test.forks.bridge>
        <test.forks.launcher>1</test.forks.launcher>
      </properties>
    </profile>
    <profile>
      <!-- Mutation testing of the classes that decide identity, permission, approval and money. -->
      <id>mutation</id>
      <properties>
        <mutation.core>io.lockstep.core.ApiKeyHandler,io.lockstep.core.Approval*,io.lockstep.core.ClosureHandler,io.lockstep.core.SiteHandler,io.lockstep.service.egress.PayoutFence,io.lockstep.core.MoneyCommandHandler,io.lockstep.core.ubs.*,io.lockstep.service.ingress.*</mutation.core>
        <mutation.gateway>io.lockstep.gateway.security.ApiKeyStore,io.lockstep.gateway.security.KeySealer,io.lockstep.gateway.security.KeyFileReconciler,io.lockstep.gateway.security.KeyFileJournal,io.lockstep.gateway.api.SignerVerifier,io.lockstep.gateway.api.ApiRequestFilter,io.lockstep.gateway.security.ApiKey,io.lockstep.gateway.security.SignedPayload,io.lockstep.gateway.security.HmacSecret,io.lockstep.gateway.security.PublicKeyCredential,io.lockstep.gateway.security.RecvWindowValidator</mutation.gateway>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId><artifactId>pitest-maven</artifactId><version>${pitest.version}</version>
            <dependencies>
              <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>${pitest-junit5.version}</version></dependency>
            </dependencies>
            <executions>
              <execution><phase>test-compile</phase><goals><goal>mutationCoverage</goal></goals></execution>
            </executions>
            <configuration>
              <targetClasses>${mutation.core},${mutation.gateway}</targetClasses>
              <targetTests>${mutation.tests}</targetTests>
              <excludedTestClasses><test>*FuzzTest</test><test>*.IdempotencyScenarioTest</test></excludedTestClasses>
              <!-- These only warm up or prefetch, so no result depends on them. -->
              <excludedClasses><class>*.CommandScript*</class><class>*Prefetcher</class></excludedClasses>
              <excludedMethods><method>toString</method></excludedMethods>
              <!-- Surefire's line has properties that only Surefire resolves. -->
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <argLine>${jvm.opens} -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx1g -Dagrona.strict.alignment.checks=false -Dlockstep.memory.poison=true</argLine>
              <timeoutConstant>15000</timeoutConstant>
              <failWhenNoMutations>false</failWhenNoMutations>
              <historyInputFile>${project.build.directory}/pit-history</historyInputFile>
              <historyOutputFile>${project.build.directory}/pit-history</historyOutputFile>
              <outputFormats>HTML,CSV</outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The engine that ours is compared with: only bench and CI need it. -->
      <id>exchange-core</id>
      <modules><module>benchmarks/engines/exchange-core</module></modules>
    </profile>
  </profiles>
</project>
