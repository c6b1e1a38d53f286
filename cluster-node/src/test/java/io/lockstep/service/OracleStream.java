package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.CoreTarget;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The events that a node records for one of the oracle's workloads, and the balances that the reference model ends
 * with. Public for tests in other modules.
 *
 * @param balances available, held and version, by account id and asset id.
 */
public record OracleStream(List<byte[]> events, Map<List<Long>, List<Long>> balances)
{
    /** @param hasControl whether the workload also closes the exchange, asks for approvals and changes API keys. */
    public static OracleStream of(
        final long seed, final int commandCount, final int featureLevel, final boolean hasControl)
    {
        final OracleRun.Script script = OracleRun.script(seed, commandCount, featureLevel, hasControl);
        final ServiceFixture service = new ServiceFixture().startEmpty();
        final CoreTarget core = new CoreTarget(service.core, featureLevel);
        long timeNs = 0;
        for (final Command command : script.commands())
        {
            timeNs = Math.max(timeNs, command.timestampNs());
            service.events.beginCommand(timeNs);
            service.core.advanceTime(command.timestampNs());
            command.sendTo(core);
            service.events.endCommand();
        }
        attribute(service, timeNs);

        return new OracleStream(
            IntStream.range(0, service.channel.frames.size()).mapToObj(service.channel::event).toList(),
            script.balances());
    }

    /** The ingress emits CommandAttributed, so the core's oracle has no command for it. */
    private static void attribute(final ServiceFixture service, final long timeNs)
    {
        final int envelopeLength = MessageHeaderEncoder.ENCODED_LENGTH + AttributedCommandEncoder.BLOCK_LENGTH;
        final int length = service.createAccount(1);
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        new AttributedCommandEncoder().wrapAndApplyHeader(message, 0, service.header).requestedBy("alice").reason("");
        message.putBytes(envelopeLength, service.buffer, 0, length);
        service.ingress.onMessage(service.session, 64, timeNs, message, 0, envelopeLength + length);
    }
}
