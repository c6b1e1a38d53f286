<?xml version="1.0" encoding="UTF-8"?>
<!-- For tools that an operator watches: plain text on standard error. -->
<configuration>
  <appender name="text" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%msg%n</pattern></encoder>
  </appender>
  <appender name="counted" class="io.lockstep.logging.RepeatCountingAppender">
    <appender-ref ref="text"/>
  </appender>
  <root level="INFO">
    <appender-ref ref="counted"/>
  </root>
</configuration>
