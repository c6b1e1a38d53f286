<?xml version="1.0" encoding="UTF-8"?>
<!-- One JSON object a line on standard output; written by a thread of its own, dropped rather than waited for. -->
<configuration>
  <appender name="json" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withSequenceNumber>false</withSequenceNumber>
      <withContext>false</withContext>
      <withMDC>false</withMDC>
      <withMessage>false</withMessage>
      <withArguments>false</withArguments>
      <withFormattedMessage>true</withFormattedMessage>
    </encoder>
  </appender>
  <appender name="async" class="ch.qos.logback.classic.AsyncAppender">
    <appender-ref ref="json"/>
    <queueSize>4096</queueSize>
    <discardingThreshold>0</discardingThreshold>
    <neverBlock>true</neverBlock>
  </appender>
  <appender name="counted" class="io.lockstep.logging.RepeatCountingAppender">
    <appender-ref ref="async"/>
  </appender>
  <root level="INFO">
    <appender-ref ref="counted"/>
  </root>
</configuration>
