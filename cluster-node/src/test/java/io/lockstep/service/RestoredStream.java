package io.lockstep.service;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.client.ConfirmHoldsEncoder;
import io.lockstep.sbe.client.SetTransferRuleEncoder;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.service.snapshot.SnapshotTaker;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The events of a fenced exchange through a restore, with every kind of site change and of approval of level 8. Public
 * for tests in other modules.
 *
 * @param snapshot taken while keys are locked, and the holds "paid" and "lost" are unconfirmed.
 */
public record RestoredStream(List<byte[]> events, List<byte[]> snapshot, long siteEpoch)
{
    public static RestoredStream create()
    {
        final ControlFixture exchange = new ControlFixture();
        final ServiceFixture service = exchange.service;
        final RestoreToken token = RestoreToken.random();
        exchange.send(exchange.hold(5, "paid"));
        exchange.send(exchange.hold(6, "unpaid"));
        exchange.send(exchange.fence(true));
        exchange.send(transferRule(service, 10, 20));
        exchange.as("anna", transferRule(service, 30, 40));
        exchange.as("anna", exchange.transfer(21, "large"));
        exchange.as("anna", service.deposit(ControlFixture.CUSTOMER, ControlFixture.USDT, 11, "wire"));
        exchange.as("anna", exchange.fence(false));
        final long liftId = exchange.lastApproval().approvalId();

        exchange.restore(token);
        exchange.told(exchange.claim(token));
        exchange.correct(exchange.hold(7, "lost"));
        exchange.told(confirm(service, ControlFixture.CUSTOMER, "unpaid"));
        final List<byte[]> snapshot = snapshot(service);

        exchange.told(exchange.open());
        exchange.as("ben", exchange.decide(liftId, true));
        exchange.send(exchange.complete("paid", true));
        exchange.told(confirm(service, ControlFixture.NONE, ""));
        exchange.send(exchange.complete("lost", false));
        exchange.send(exchange.withdraw(9, "too-early"));
        service.tick(ExchangeLimits.MAX_REQUEST_TIME_AHEAD_NS);
        exchange.send(exchange.hold(8, "new"));

        return new RestoredStream(
            IntStream.range(0, service.channel.frames.size()).mapToObj(service.channel::event).toList(), snapshot,
            service.core.site().epoch);
    }

    private static int transferRule(final ServiceFixture service, final long depositsAbove, final long transfersAbove)
    {
        return new SetTransferRuleEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .assetId(ControlFixture.USDT).depositsAbove(depositsAbove).transfersAbove(transfersAbove).limit();
    }

    private static int confirm(final ServiceFixture service, final long accountId, final String transferId)
    {
        return new ConfirmHoldsEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(accountId).transferId(transferId).limit();
    }

    private static List<byte[]> snapshot(final ServiceFixture service)
    {
        final List<UnsafeBuffer> frames = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            frames.add(new UnsafeBuffer(ByteBuffer.allocateDirect(EventStream.FRAME_HEADER_LENGTH + length)));
            claim.wrap(frames.getLast(), 0, EventStream.FRAME_HEADER_LENGTH + length);
        }).take(service.core, service.events, service.verdicts);
        return frames.stream().map((frame) ->
        {
            final byte[] record = new byte[frame.capacity() - EventStream.FRAME_HEADER_LENGTH];
            frame.getBytes(EventStream.FRAME_HEADER_LENGTH, record);
            return record;
        }).toList();
    }
}
