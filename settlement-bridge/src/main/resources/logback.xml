<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withSequenceNumber>false</withSequenceNumber>
      <withNanoseconds>false</withNanoseconds>
      <withContext>false</withContext>
      <withMDC>false</withMDC>
      <withMessage>false</withMessage>
      <withArguments>false</withArguments>
      <withFormattedMessage>true</withFormattedMessage>
    </encoder>
  </appender>
  <appender name="async" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>4096</queueSize>
    <neverBlock>true</neverBlock>
    <appender-ref ref="stdout"/>
  </appender>
  <appender name="counted" class="io.lockstep.logging.RepeatCountingAppender">
    <appender-ref ref="async"/>
  </appender>
  <logger name="org.apache.kafka" level="WARN"/>
  <!-- Warns on every poll while a broker is down; the sink reports that once. -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="ERROR"/>
  <!-- Warns about every partition that is assigned only briefly. -->
  <logger name="org.apache.kafka.clients.consumer.internals.OffsetFetcherUtils" level="ERROR"/>
  <logger name="com.datastax.oss.driver" level="WARN"/>
  <!-- Warns at each attempt to reconnect. -->
  <logger name="com.datastax.oss.driver.internal.core.pool.ChannelPool" level="ERROR"/>
  <logger name="com.datastax.oss.driver.internal.core.control.ControlConnection" level="ERROR"/>
  <logger name="net.openhft" level="WARN"/>
  <!-- The driver's Netty logs errors when a session is closed without a quiet period. -->
  <logger name="com.datastax.oss.driver.shaded.netty.util.concurrent" level="OFF"/>
  <!-- A line for each event, with its ids. -->
  <logger name="io.lockstep.settlement.events" level="${LOCKSTEP_LOG_COMMANDS:-OFF}"/>
  <root level="INFO">
    <appender-ref ref="counted"/>
  </root>
</configuration>
