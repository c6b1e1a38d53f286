<?xml version="1.0" encoding="UTF-8"?>
<!-- Tests provoke what would be logged; a failing test says itself what went wrong. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <root level="OFF"/>
</configuration>
