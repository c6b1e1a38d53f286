package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.Store;
import io.lockstep.util.StoppableLoop;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Feeds a {@link SettlementPauseMeter} for each store. It has its own thread, because injectors block for seconds. */
public final class SettlementPauseSampler extends StoppableLoop
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<SettlementPauseMeter> meters =
        Stream.of(Store.values()).map((store) -> new SettlementPauseMeter()).toList();
    private final Function<String[], long[]> eventSeqs;
    private final OutageRecorder pauses;

    /** @param eventSeqs reads the eventSeq of the named parts of the bridge's status page. */
    public SettlementPauseSampler(final Function<String[], long[]> eventSeqs, final OutageRecorder pauses)
    {
        super("settlement-pauses");
        this.eventSeqs = eventSeqs;
        this.pauses = pauses;
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            sample(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            pause(INTERVAL_NS);
        }
    }

    void sample(final long nowMs)
    {
        final long[] seqs = eventSeqs.apply(new String[]{Store.KAFKA.sink(), Store.DATABASE.sink(), "journal"});
        for (int i = 0; i < meters.size(); i++)
        {
            meters.get(i).onSample(nowMs, seqs[meters.size()], seqs[i]);
        }
    }

    void onBridgeRestart()
    {
        meters.forEach(SettlementPauseMeter::onBridgeRestart);
    }

    /** Charges a fault with the longest pause since the store's previous fault, so that no pause goes uncounted. */
    void onRecovered(final Store store, final ChaosFault fault)
    {
        pauses.add(fault, meters.get(store.ordinal()).takeLongestMs());
    }
}
