<?xml version="1.0" encoding="UTF-8"?>
<!-- Results go to standard output. The benchmark empties its stores on purpose, so those warnings are hidden. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <logger name="com.datastax.oss.driver.shaded.netty.util.concurrent" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
