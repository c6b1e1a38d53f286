package io.lockstep.gateway.api;

import io.lockstep.client.RecordedClient;
import io.lockstep.client.RequestKey;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.order.ChainRoleProjection;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.order.ChainRole;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A cluster port over a real read model, with its own thread and outcomes that the test supplies. */
public final class FakeCluster implements AsyncClusterClient, AutoCloseable
{
    private static final int MAX_HISTORY = 10_000;

    public final ReadModel model = new ReadModel();
    /** The same, but nothing is dropped from it. */
    final ReadModel everything = new ReadModel(MAX_HISTORY, MAX_HISTORY);
    private final ChainRoleProjection chainRoles = new ChainRoleProjection();
    public final EventScript script = new EventScript((buffer, offset) ->
    {
        model.apply(buffer, offset);
        everything.apply(buffer, offset);
        chainRoles.apply(buffer, offset);
    });
    public final List<ClusterCommand> commands = new CopyOnWriteArrayList<>();
    public volatile Function<ClusterCommand, Outcome> answer = (command) -> Outcome.of(Outcome.Kind.UNKNOWN, null);
    final AtomicInteger reads = new AtomicInteger();
    public volatile boolean isFull;
    public final Set<Caller.Lane> fullLanes = ConcurrentHashMap.newKeySet();
    public volatile boolean isBehind;
    public volatile RejectCode earlierReject;
    public volatile boolean isUpToDate;
    public volatile String notReady;
    /** Stands between the role that the events show and the caller of {@link #readChainRole}. */
    volatile Function<ChainRole, CompletableFuture<ChainRole>> recordedEvents = CompletableFuture::completedFuture;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
        (task) -> new Thread(task, "fake-cluster"));

    @Override
    public CompletableFuture<Outcome> submit(
        final Caller caller,
        final ClusterCommand command,
        final RequestKey key,
        final long expiresAtUs,
        final Executor handOff)
    {
        if (isFull || fullLanes.contains(caller.lane()))
        {
            return CompletableFuture.failedFuture(status().busyError());
        }
        if (command instanceof ClusterCommand.RejectRequest reject)
        {
            // The gateway's own reject stands, unless the test has set the verdict of an earlier copy.
            final RejectCode code = null == earlierReject ? reject.code() : earlierReject;
            return onThread(handOff, () -> new Outcome(
                Outcome.Kind.REJECTED, code, null, 0, 0, null, List.of(), 0, 0, false, 0, 0, 0, false, null,
                0, PayoutState.NONE));
        }
        commands.add(command);
        return onThread(handOff, () -> answer.apply(command));
    }

    private <T> CompletableFuture<T> onThread(final Executor handOff, final Supplier<T> result)
    {
        return CompletableFuture.supplyAsync(result, (task) -> handOff.execute(() -> thread.execute(task)));
    }

    @Override
    public boolean isBusy()
    {
        return fullLanes.contains(Caller.Lane.TRADE);
    }

    /** Fails unless the commands make the client send what these requests do. */
    public void assertSent(final ClusterCommand.Request... requests)
    {
        assertEquals(
            Stream.of(requests).map(RecordedClient::textOf).toList(),
            commands.stream().map(ClusterCommand::request).map(RecordedClient::textOf).toList());
    }

    @Override
    public <T> CompletableFuture<T> read(
        final Caller caller,
        final Function<ReadModel, T> query,
        final Supplier<T> fallback,
        final Executor handOff)
    {
        if (isFull || fullLanes.contains(caller.lane()))
        {
            return CompletableFuture.supplyAsync(fallback, Runnable::run);
        }
        reads.incrementAndGet();
        return onThread(handOff, () -> isBehind ? fallback.get() : query.apply(model));
    }

    @Override
    public <T> CompletableFuture<T> peek(
        final Caller caller,
        final Function<ReadModel, T> query,
        final Supplier<T> fallback,
        final Executor handOff)
    {
        return onThread(handOff, () -> query.apply(model));
    }

    @Override
    public CompletableFuture<ChainRole> readChainRole(final OrderInfo closed)
    {
        return recordedEvents.apply(chainRoles.roleOf(closed));
    }

    @Override
    public boolean isUpToDate()
    {
        return isUpToDate;
    }

    @Override
    public OrderRateTracker orderRates()
    {
        return model.orderRates();
    }

    @Override
    public ReferenceData referenceData()
    {
        return model.referenceData();
    }

    @Override
    public ClusterStatus status()
    {
        return new ClusterStatus(true, null == notReady, notReady, model.eventSeq(), 0, 0, 0, 1);
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
