<?xml version="1.0" encoding="UTF-8"?>
<!-- The tools print their results to stdout, so their log goes to stderr. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <appender name="counted" class="io.lockstep.logging.RepeatCountingAppender">
    <appender-ref ref="stderr"/>
  </appender>
  <logger name="org.apache.kafka" level="ERROR"/>
  <logger name="com.datastax.oss.driver" level="ERROR"/>
  <!-- The driver's Netty logs errors when a session is closed without a quiet period. -->
  <logger name="com.datastax.oss.driver.shaded.netty.util.concurrent" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="counted"/>
  </root>
</configuration>
