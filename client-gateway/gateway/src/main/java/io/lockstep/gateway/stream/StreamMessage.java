package io.lockstep.gateway.stream;

/** An event as UTF-8 JSON for all subscribers of a topic. The bytes are shared and must not be modified. */
record StreamMessage(Topic topic, byte[] json)
{
}
