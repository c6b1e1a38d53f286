package io.lockstep.aeronpatch;

import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.TimerEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import io.aeron.logbuffer.Header;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A record that the replayer does not know must fail the snapshot, which would otherwise lack that record's state. */
class ClusterLogReplayerTest
{
    private static final int NEW_TEMPLATE_ID = 999;

    private final ClusterLogReplayer replayer = new ClusterLogReplayer(null, NoOpIdleStrategy.INSTANCE, (error) -> {});
    private final UnsafeBuffer record = new UnsafeBuffer(new byte[256]);

    private void assertUnknown(final int schemaId, final int templateId, final Executable read)
    {
        new MessageHeaderEncoder().wrap(record, 0).schemaId(schemaId).templateId(templateId);
        final String message = assertThrows(IllegalStateException.class, read).getMessage();
        assertTrue(message.endsWith("schemaId=" + schemaId + " templateId=" + templateId), message);
    }

    /** Another schema may use a template id that is known in Aeron's. */
    private void assertRejectsUnknown(final int knownTemplateId, final Executable read)
    {
        assertUnknown(MessageHeaderEncoder.SCHEMA_ID, NEW_TEMPLATE_ID, read);
        assertUnknown(MessageHeaderEncoder.SCHEMA_ID + 1, knownTemplateId, read);
    }

    @Test
    void shouldRejectAnUnknownLogEntry()
    {
        final Header header = new Header(0, Integer.numberOfTrailingZeros(LogBufferDescriptor.TERM_MIN_LENGTH));
        header.buffer(new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH]));
        assertRejectsUnknown(
            TimerEventEncoder.TEMPLATE_ID, () -> replayer.onEntry(record, 0, record.capacity(), header));
    }

    @Test
    void shouldRejectAnUnknownRecordOfTheConsensusModule()
    {
        assertRejectsUnknown(TimerEncoder.TEMPLATE_ID, () -> replayer.onConsensusRecord(record, 0));
    }

    @Test
    void shouldRejectAnUnknownRecordOfTheServiceContainer()
    {
        assertRejectsUnknown(ClientSessionEncoder.TEMPLATE_ID, () -> replayer.onSession(record, 0));
    }
}
