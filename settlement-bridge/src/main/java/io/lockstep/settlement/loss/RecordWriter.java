package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.IdFloor;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.settlement.export.TimestampFormatter;
import io.lockstep.settlement.operations.OperationKeys;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds one record from the lost events, which it is given in order. Single-threaded. */
final class RecordWriter implements AutoCloseable
{
    private static final DateTimeFormatter NAME_TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final LossRecords records;
    private final RestoredHistory restored;
    private final long number;
    private final long sharedSeq;
    private final List<EventRange> recordedEarlier;
    private final RecordFiles files;
    private final MarketNames names;
    private final ChangeLister lister;
    private final CorrectionPlanner planner;
    private final EventView view = new EventView();
    private final LongHashSet createdAccountIds = new LongHashSet();
    private final List<EventRange> ranges = new ArrayList<>();
    private final List<String> sourceEnds = new ArrayList<>();
    private final List<String> origins = new ArrayList<>();
    private final List<String> unknowns = new ArrayList<>();
    private final Map<String, Correction> rejects = new LinkedHashMap<>();
    private SettlementEvent lastExact;
    private long exactCount;

    /** @param recordedEarlier the events of this lost history that earlier records list, and this one leaves out. */
    RecordWriter(
        final LossRecords records,
        final RestoredHistory restored,
        final long sharedSeq,
        final List<EventRange> recordedEarlier) throws IOException
    {
        this.records = records;
        this.restored = restored;
        this.sharedSeq = sharedSeq;
        this.recordedEarlier = recordedEarlier;
        // Assets and markets created after the fork count as unknown, so that they are created again, unless an earlier
        // record's corrections have already created them.
        names = restored.namesUpTo(recordedEarlier.isEmpty() ? sharedSeq : restored.lastSeq());
        final long highestSharedOrderId = restored.highestOrderId(sharedSeq);
        files = new RecordFiles(records.directory());
        files.write(LossRecord.EVENTS, new byte[0]);
        files.write(LossRecord.KEYS, new byte[0]);
        lister = new ChangeLister(files, names);
        number = records.all().stream().mapToLong(LossRecord::number).max().orElse(0) + 1;
        planner = new CorrectionPlanner(names, highestSharedOrderId, restored.chainHash(restored.lastSeq()) + number);
    }

    void onExact(final SettlementEvent event)
    {
        if (add(event.bytes()))
        {
            write(LossRecord.EVENTS, event.bytes());
            lastExact = event;
            exactCount++;
        }
    }

    void onRebuilt(final byte[] event)
    {
        add(event);
    }

    private void write(final String file, final byte[] event)
    {
        files.write(file, ByteBuffer.allocate(Integer.BYTES + event.length).putInt(event.length).put(event).array());
    }

    private boolean add(final byte[] event)
    {
        view.wrap(new UnsafeBuffer(event), 0).requireKnownOrSkippable();
        // A creation arrives twice if both a table row and an event describe it.
        final boolean isRepeated = names.isRepeated(view) || AccountCreatedDecoder.TEMPLATE_ID == view.templateId() &&
            !createdAccountIds.add(view.account().accountId());
        names.learn(view);
        if (isIn(recordedEarlier, view.header().eventSeq()))
        {
            planner.onRecordedEvent(view);
            return false;
        }
        if (ApiKeyChangedDecoder.TEMPLATE_ID == view.templateId())
        {
            write(LossRecord.KEYS, event);
        }
        if (EventType.COMMAND_REJECTED == view.type())
        {
            onRejectedWithdrawal(view.header().eventSeq(), view.rejected().accountId(), view.rejected().requestId(),
                view.rejected().assetId(), view.rejected().amount());
        }
        if (!isRepeated)
        {
            planner.onEvent(view);
            lister.onEvent(view);
        }
        return true;
    }

    /** Notes that the events of a range have been passed in, and where they came from. */
    void onRange(final EventRange range, final String origin)
    {
        for (final EventRange part : unrecorded(range))
        {
            ranges.add(part);
            origins.add("events " + part + " from " + origin);
        }
    }

    /** Returns the parts of a range that no earlier record lists. */
    List<EventRange> unrecorded(final EventRange range)
    {
        return range.without(recordedEarlier);
    }

    /** Notes that the record has all that a source with this end knows. */
    void onSourceEnd(final SinkPosition end)
    {
        sourceEnds.add(LossRecord.end(end));
    }

    /**
     * Plans to repeat a withdrawal's reject. A Kafka record without a timestamp never becomes stale, so only the stored
     * reject keeps a duplicate of it from being paid.
     */
    void onRejectedWithdrawal(
        final long eventSeq, final long accountId, final String transferId, final long assetId, final long units)
    {
        if (OperationKeys.isPossible(accountId, assetId, units, transferId) && !isIn(recordedEarlier, eventSeq))
        {
            final String arguments = Correction.arguments("assetId", assetId, "units", units);
            rejects.putIfAbsent(accountId + " " + transferId + " " + arguments,
                new Correction(eventSeq, CorrectionAction.REPEAT_REJECT, accountId, "", "", transferId, arguments));
        }
    }

    /** Notes a gap. Any gap may hide a payout or a revocation, so it keeps the exchange closed until it is waived. */
    void onMissing(final String what)
    {
        unknowns.add(what);
    }

    /** Whether this or an earlier record has read the event. */
    boolean hasRead(final long eventSeq)
    {
        return isIn(ranges, eventSeq) || isIn(recordedEarlier, eventSeq);
    }

    private static boolean isIn(final List<EventRange> ranges, final long eventSeq)
    {
        return ranges.stream().anyMatch((range) -> range.contains(eventSeq));
    }

    /** @param sources a line for each source: how far it reaches, or why it was not read. */
    LossRecord finish(final long branchHash, final List<String> sources) throws IOException
    {
        final List<Correction> corrections = corrections();
        files.line(LossRecord.PROPOSED, Correction.HEADER);
        for (int i = 0; i < corrections.size(); i++)
        {
            files.line(LossRecord.PROPOSED, corrections.get(i).line(number + "." + (i + 1)));
        }
        files.line(LossRecord.PROPERTIES, properties(branchHash));
        files.line(LossRecord.SUMMARY, summary(sources, corrections.size()));
        final Path folder = records.directory().resolve(number + "-" + NAME_TIME.format(Instant.now()));
        files.finish(folder, !corrections.isEmpty());
        return new LossRecord(folder);
    }

    private List<Correction> corrections()
    {
        final List<Correction> corrections = new ArrayList<>();
        final long highestId = Math.max(lister.highestOrderId(), lister.highestTradeId());
        if (highestId > 0 && highestId >= restored.idFloorAfter(sharedSeq))
        {
            corrections.add(new Correction(lastSeq(), CorrectionAction.RAISE_IDS, 0, "", "", "",
                Correction.arguments("idFloor", Math.max(IdFloor.at(System.currentTimeMillis()), highestId + 1))));
        }
        corrections.addAll(planner.finish());
        corrections.addAll(rejects.values());
        if (!unknowns.isEmpty())
        {
            corrections.add(new Correction(lastSeq(), CorrectionAction.RECONCILE, 0, LossRecord.SUMMARY, "", "", ""));
        }
        return corrections;
    }

    private long lastSeq()
    {
        return ranges.isEmpty() ? 0 : ranges.getLast().lastSeq();
    }

    private String properties(final long branchHash)
    {
        return String.join("\n",
            "record=" + number,
            "chain.id=" + Long.toUnsignedString(restored.chainId()),
            "shared.seq=" + sharedSeq,
            "shared.hash=" + Long.toUnsignedString(restored.chainHash(sharedSeq)),
            "shared.position=" + restored.position(sharedSeq),
            "shared.time.ns=" + restored.timeNs(sharedSeq),
            "shared.order.id=" + restored.highestOrderId(sharedSeq),
            "branch.hash=" + Long.toUnsignedString(branchHash),
            "restored.seq=" + restored.lastSeq(),
            "restored.position=" + restored.lastPosition(),
            "restored.hash=" + Long.toUnsignedString(restored.chainHash(restored.lastSeq())),
            "lost.first.seq=" + (ranges.isEmpty() ? 0 : ranges.get(0).firstSeq()),
            "lost.last.seq=" + lastSeq(),
            "lost.events=" + ranges.stream().mapToLong((range) -> range.lastSeq() - range.firstSeq() + 1).sum(),
            "lost.ranges=" + ranges.stream().map(EventRange::toString).collect(Collectors.joining(" ")),
            "source.ends=" + String.join(" ", sourceEnds),
            "events.count=" + exactCount,
            "events.last.seq=" + (null == lastExact ? 0 : lastExact.eventSeq()),
            "events.last.hash=" + Long.toUnsignedString(null == lastExact ? 0 : lastExact.chainHash()),
            "highest.order.id=" + lister.highestOrderId(),
            "highest.trade.id=" + lister.highestTradeId(),
            "highest.account.id=" + lister.highestAccountId(),
            "complete=" + unknowns.isEmpty());
    }

    private String summary(final List<String> sources, final int correctionCount)
    {
        final List<String> lines = new ArrayList<>();
        lines.add(0 == sharedSeq ? "The restored cluster shares no event with the lost history." :
            "The restored cluster shares the lost history up to event " + sharedSeq + ", of " +
            TimestampFormatter.text(restored.timeNs(sharedSeq)) + ".");
        section(lines, "Sources", sources.isEmpty() ? List.of("none") : sources);
        section(lines, "Lost", !origins.isEmpty() ? origins :
            List.of(unknowns.isEmpty() ? "no source has a later event" : "unknown, for the reasons below"));
        if (!recordedEarlier.isEmpty())
        {
            lines.add("  left out, because earlier records list them: events " + recordedEarlier);
        }
        section(lines, "Listed", List.of(
            ChangeLister.MONEY + ": " + lister.count(ChangeLister.MONEY) + " movements of money",
            ChangeLister.TRADES + ": " + lister.count(ChangeLister.TRADES) + " trades",
            ChangeLister.ORDERS + ": " + lister.count(ChangeLister.ORDERS) + " changes of orders",
            ChangeLister.CHANGES + ": " + lister.count(ChangeLister.CHANGES) +
            " changes of accounts, keys, markets, assets and fees",
            LossRecord.CORRECTIONS + ": " + correctionCount + " corrections",
            "highest ids: order " + lister.highestOrderId() + ", trade " + lister.highestTradeId() + ", account " +
            lister.highestAccountId()));
        final List<String> unknown = new ArrayList<>(unknowns);
        unknown.add("whatever the lost cluster did after event " + Math.max(sharedSeq, lastSeq()) +
            "; compare with the records of your payment systems");
        section(lines, "Unknown", unknown);
        return String.join("\n", lines);
    }

    private static void section(final List<String> lines, final String title, final List<String> items)
    {
        lines.add(title + ":");
        items.forEach((item) -> lines.add("  " + item));
    }

    @Override
    public void close()
    {
        files.close();
    }
}
