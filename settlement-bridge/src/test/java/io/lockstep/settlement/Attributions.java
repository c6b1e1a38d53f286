package io.lockstep.settlement;

import io.lockstep.sbe.event.CommandAttributedEncoder;

/** Appends CommandAttributed events, which name a command's requester, to a fixture's stream. */
public final class Attributions
{
    private Attributions()
    {
    }

    /**
     * Who asked for the next command.
     *
     * @param stream      to add it to.
     * @param requestedBy of whom.
     * @param reason      of it.
     * @param templateId  of the command.
     * @return the stream, whose next event belongs to the command.
     */
    public static EventStreamFixture attribute(
        final EventStreamFixture stream, final String requestedBy, final String reason, final int templateId)
    {
        final CommandAttributedEncoder attribution = new CommandAttributedEncoder()
            .wrapAndApplyHeader(stream.buffer, 0, stream.header)
            .accountId(EventStreamFixture.NONE).refTemplateId(templateId).reserved(0).principalId("gateway")
            .requestedBy(requestedBy).reason(reason);
        final int blockLength = CommandAttributedEncoder.maxQuantityEncodingOffset();
        stream.header.version(0).blockLength(blockLength);
        stream.more().end(blockLength, attribution.eventHeader());
        return stream;
    }
}
