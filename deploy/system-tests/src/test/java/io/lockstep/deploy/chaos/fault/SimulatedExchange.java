package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Store;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreLayout;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A simulated exchange that emits one event per step. Its bridge takes a few steps to start, then writes to each store
 * that has a quorum, and halts at its armed fail point.
 */
final class SimulatedExchange implements ExchangeControl
{
    private static final int STEPS_TO_START = 5;

    private final StoreLayout stores;
    private final Set<String> running = new HashSet<>(Set.of(Instance.BRIDGE, Instance.node(0), Instance.node(1)));
    private final Set<String> asleep = new HashSet<>();
    private final Set<Store> toEmpty = EnumSet.noneOf(Store.class);
    private final long[] storedSeqs = {1, 1};
    private long headSeq = 1;
    private int bridgeAge = STEPS_TO_START;
    private int batchesToDeath = Integer.MAX_VALUE;
    private int exitCode;
    private int mostAway;
    private boolean isBroken;
    private boolean needsAllReplicas;

    SimulatedExchange(final StoreLayout stores)
    {
        this.stores = stores;
        running.addAll(stores.processes());
    }

    /** From now on a store takes nothing while any of its replicas is away. */
    void needAllReplicas()
    {
        needsAllReplicas = true;
    }

    boolean answers(final String process)
    {
        return running.contains(process) && !asleep.contains(process);
    }

    private boolean isAvailable(final Store store)
    {
        final List<String> replicas = stores.processes(store.process());
        final int needed = needsAllReplicas ? replicas.size() : replicas.size() / 2 + 1;
        return replicas.stream().filter(this::answers).count() >= needed;
    }

    /** From now on the bridge ends by itself whenever it is started. */
    void breakBridge()
    {
        isBroken = true;
    }

    void step()
    {
        headSeq++;
        final boolean isWriting = running.contains(Instance.BRIDGE) && ++bridgeAge > STEPS_TO_START;
        int away = running.contains(Instance.BRIDGE) ? 0 : 1;
        for (final Store store : Store.values())
        {
            if (!isAvailable(store))
            {
                away++;
            }
            else if (isWriting)
            {
                final long stored = storedSeqs[store.ordinal()];
                storedSeqs[store.ordinal()] = toEmpty.remove(store) ? 1 : Math.min(headSeq, 2 * stored);
            }
        }
        mostAway = Math.max(mostAway, away);
        if (isWriting && 0 == --batchesToDeath)
        {
            end(Instance.BRIDGE, 137);
        }
        if (isBroken && running.contains(Instance.BRIDGE))
        {
            end(Instance.BRIDGE, 1);
        }
    }

    private void end(final String process, final int code)
    {
        running.remove(process);
        exitCode = Instance.BRIDGE.equals(process) ? code : exitCode;
    }

    /** @return how many of bridge and stores were away at once. */
    int mostAway()
    {
        return mostAway;
    }

    boolean isWhole()
    {
        return 3 + stores.processes().size() == running.size() && asleep.isEmpty() && toEmpty.isEmpty();
    }

    @Override
    public boolean isRunning(final String process)
    {
        return running.contains(process);
    }

    @Override
    public int exitCode(final String process)
    {
        return exitCode;
    }

    @Override
    public void kill(final String process)
    {
        end(process, 137);
    }

    @Override
    public void stop(final String process)
    {
        end(process, 0);
    }

    @Override
    public void start(final String process)
    {
        running.add(process);
    }

    @Override
    public void startBridge(final String dieAt)
    {
        running.add(Instance.BRIDGE);
        bridgeAge = 0;
        batchesToDeath = dieAt.isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(dieAt.split("/")[1]);
    }

    @Override
    public void freeze(final String process)
    {
        asleep.add(process);
    }

    @Override
    public void thaw(final String process)
    {
        asleep.remove(process);
    }

    @Override
    public int leader()
    {
        return running.contains(Instance.node(0)) ? 0 : 1;
    }

    @Override
    public boolean isNodeReady(final int node)
    {
        return running.contains(Instance.node(node));
    }

    @Override
    public void deleteJournal()
    {
        if (running.contains(Instance.BRIDGE))
        {
            throw new IllegalStateException("the bridge has it open");
        }
    }

    @Override
    public void rebuild(final Store store)
    {
        toEmpty.add(store);
    }

    @Override
    public boolean isEmptied(final Store store)
    {
        return !toEmpty.contains(store);
    }

    @Override
    public long[] storedSeqs()
    {
        return running.contains(Instance.BRIDGE) && bridgeAge >= STEPS_TO_START ?
            Arrays.copyOf(storedSeqs, storedSeqs.length) : new long[storedSeqs.length];
    }
}
