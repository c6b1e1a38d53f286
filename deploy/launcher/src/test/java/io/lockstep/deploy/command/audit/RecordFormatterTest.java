package io.lockstep.deploy.command.audit;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RecordFormatterTest
{
    @Test
    void shouldPrintTextAsText()
    {
        assertEquals("1001", RecordFormatter.of("1001".getBytes(StandardCharsets.UTF_8)));
        assertEquals("{\"a\":\"ä\"}", RecordFormatter.ofPayload("{\"a\":\"ä\"}".getBytes(StandardCharsets.UTF_8)));
        assertEquals("-", RecordFormatter.of(null));
    }

    @Test
    void shouldPrintEightBytesAsAnUnsignedNumber()
    {
        assertEquals("14846782483621931394",
            RecordFormatter.of(ByteBuffer.allocate(8).putLong(0, -3599961590087620222L).array()));
    }

    @Test
    void shouldReadTheSbeHeader()
    {
        final ByteBuffer message = ByteBuffer.allocate(10).order(ByteOrder.LITTLE_ENDIAN);
        message.putShort((short)2).putShort((short)31).putShort((short)2).putShort((short)1).putShort((short)-1);
        assertEquals("sbe schema=2 version=1 template=31 block=2 length=10 ffff",
            RecordFormatter.ofPayload(message.array()));
    }
}
