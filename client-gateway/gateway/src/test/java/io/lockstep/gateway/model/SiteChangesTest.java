package io.lockstep.gateway.model;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.projection.AuditChanges;
import io.lockstep.projection.feed.FeedTranslator;
import io.lockstep.service.RestoredStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The read model, the feed and the audit trail through a restore. */
class SiteChangesTest
{
    private static final RestoredStream STREAM = RestoredStream.create();
    private static final int LAST = STREAM.events().size();

    private static ReadModel advance(final ReadModel model, final long eventSeq)
    {
        STREAM.events().subList((int)model.eventSeq(), (int)eventSeq)
            .forEach((event) -> model.apply(new UnsafeBuffer(event), 0));
        return model;
    }

    private static String site(final ReadModel model)
    {
        return model.siteEpoch() + " fenced=" + model.isFenced() + " locked=" + model.apiKeys().areLocked() + ' ' +
            model.waitingWithdrawals().unconfirmedCount() + " of " + model.waitingWithdrawals().after(0, 0, 9).stream()
                .map((hold) -> hold.transferId() + (hold.isUnconfirmed() ? "?" : "")).toList();
    }

    private static List<Object> state(final ReadModel model)
    {
        return List.of(site(model), model.approvals().rules(), model.approvals().approvals());
    }

    @Test
    void shouldBuildTheSameModelFromEventsAndFromASnapshot()
    {
        final SnapshotModelBuilder snapshot = new SnapshotModelBuilder();
        STREAM.snapshot().forEach((record) -> snapshot.onRecord(new UnsafeBuffer(record), 0));
        final ReadModel model = advance(new ReadModel(), snapshot.eventSeq());

        assertEquals(STREAM.siteEpoch() + " fenced=true locked=true 2 of [paid?, unpaid, lost?]", site(model));
        assertEquals(20, model.approvals().rules().get(0).transfersAbove());
        assertEquals(1001, model.approvals().approvals().get(1).toAccountId());
        assertEquals(state(model), state(snapshot.model()));
        assertEquals(STREAM.siteEpoch() + " fenced=false locked=false 0 of [unpaid, new]", site(advance(model, LAST)));
    }

    @Test
    void shouldLoadAModelWhoseAccountsWereSavedAtAnyLaterEvent()
    {
        final List<Integer> ends = IntStream.rangeClosed(LAST / 3, LAST)
            .filter((eventSeq) -> advance(new ReadModel(), eventSeq).isAtCommandBoundary()).boxed().toList();
        for (final int first : ends)
        {
            for (final int last : ends.subList(ends.indexOf(first), ends.size()))
            {
                final ReadModel model = advance(new ReadModel(), first);
                final ModelWriter writer = new ModelWriter(model, 300);
                final List<byte[]> parts = new ArrayList<>();
                for (boolean isMore = true; isMore; advance(model, last))
                {
                    final ModelSerializer image = ModelSerializer.empty();
                    isMore = writer.write(image);
                    parts.add(Arrays.copyOf(image.array(), image.length()));
                }
                assertEquals(state(model), state(advance(ModelWriterTest.read(parts), last)), first + " to " + last);
            }
        }
    }

    @Test
    void shouldBeginOneFeedSessionForARestoreAndDescribeEachChange()
    {
        final FeedTranslator feed = new FeedTranslator((buffer, offset, length) -> {});
        final Set<Long> sessions = new HashSet<>();
        final StringBuilder trail = new StringBuilder();
        for (final byte[] event : STREAM.events())
        {
            final EventView view = new EventView().wrap(new UnsafeBuffer(event), 0);
            feed.onEvent(view);
            sessions.add(feed.sessionId());
            trail.append(AuditChanges.describe(view, feed.referenceData())).append('\n');
        }

        assertEquals(2, sessions.size());
        assertEquals(2, trail.toString().lines().filter((line) -> line.contains("ClosureChanged")).count());
        for (final String part : List.of(
            "siteChange=HOLDS_CONFIRMED, siteEpoch=" + STREAM.siteEpoch() + ", accountId=1002, transferId=unpaid}",
            "kind=FENCE, status=WAITING, requestedBy=anna}", "transferId=large, toAccountId=1001}",
            "withdrawalsAbove=null, depositsAbove=0.00000010, transfersAbove=0.00000020}",
            "asset=USDT, depositsAbove=0.00000030, transfersAbove=0.00000040}",
            "transferId=paid, note=}", "transferId=new, note=, siteEpoch=" + STREAM.siteEpoch()))
        {
            assertTrue(trail.toString().contains(part), part + " in " + trail);
        }
    }
}
