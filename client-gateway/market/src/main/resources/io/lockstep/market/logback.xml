<?xml version="1.0" encoding="UTF-8"?>
<!-- One JSON object per line on standard output, asynchronously, so that the trading thread never blocks. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withFormattedMessage>true</withFormattedMessage>
      <withMessage>false</withMessage>
      <withArguments>false</withArguments>
      <withContext>false</withContext>
      <withMDC>false</withMDC>
      <withSequenceNumber>false</withSequenceNumber>
      <withNanoseconds>false</withNanoseconds>
    </encoder>
  </appender>
  <appender name="async" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>8192</queueSize>
    <discardingThreshold>0</discardingThreshold>
    <neverBlock>true</neverBlock>
    <appender-ref ref="stdout"/>
  </appender>
  <appender name="counted" class="io.lockstep.logging.RepeatCountingAppender">
    <appender-ref ref="async"/>
  </appender>
  <root level="${LOCKSTEP_LOG_LEVEL:-INFO}">
    <appender-ref ref="counted"/>
  </root>
</configuration>
