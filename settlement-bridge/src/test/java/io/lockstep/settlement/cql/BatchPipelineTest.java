package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Uses a fake store whose acknowledgements the test controls. Batches have ten events. */
@Timeout(30)
class BatchPipelineTest implements BatchPipeline.Source, BatchPipeline.Target
{
    private static final List<SettlementEvent> EVENTS = EventStreamFixture.random(1, 40).events();

    private final Map<String, CompletableFuture<Object>> unanswered = new ConcurrentHashMap<>();
    private final List<Long> durable = new CopyOnWriteArrayList<>();
    private final CqlSession session = (CqlSession)Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[]{CqlSession.class}, (proxy, method, arguments) ->
        unanswered.computeIfAbsent(((SimpleStatement)arguments[0]).getQuery(), (key) -> new CompletableFuture<>()));
    private final SinkStatus status = new SinkStatus();
    private final BatchPipeline pipeline =
        new BatchPipeline(this, this, new StatementRunner(session, status, 8, Thread::yield));
    private final FutureTask<Void> run = new FutureTask<>(() ->
    {
        pipeline.run();
        return null;
    });
    private final Thread thread = new Thread(run);
    private int available;
    private int read;
    private boolean isHolding;

    @Override
    public List<SettlementEvent> poll(final boolean isBusy)
    {
        final int from = read;
        read = Math.min(available, read + 10);
        return EVENTS.subList(from, read);
    }

    @Override
    public void idle()
    {
        LockSupport.park();
    }

    @Override
    public BatchPipeline.Progress send(
        final List<SettlementEvent> batch, final boolean isLast, final StatementRunner runner)
        throws InterruptedException
    {
        final long lastSeq = read;
        if (isLast && isHolding)
        {
            isHolding = false;
            runner.send(SimpleStatement.newInstance("held rows"));
        }
        else if (batch.isEmpty())
        {
            return null;
        }
        else
        {
            runner.send(SimpleStatement.newInstance("rows " + lastSeq));
        }
        return isHolding ? (next) -> {} :
            (next) -> next.send(SimpleStatement.newInstance("progress " + lastSeq), () -> durable.add(lastSeq));
    }

    @AfterEach
    void close() throws InterruptedException
    {
        thread.interrupt();
        thread.join();
    }

    private void start(final int events)
    {
        available = events;
        thread.start();
    }

    /** Waits until the writer is blocked with exactly these statements in flight. */
    private void expect(final String... statements)
    {
        await().untilAsserted(() ->
        {
            assertEquals(Thread.State.WAITING, thread.getState());
            assertEquals(Set.of(statements), unanswered.keySet());
        });
    }

    private void acknowledge(final String statement)
    {
        unanswered.remove(statement).complete(null);
    }

    @Test
    void shouldOverlapTwoBatchesAndWriteProgressInOrder() throws InterruptedException
    {
        start(30);
        expect("rows 10", "rows 20");
        acknowledge("rows 20");
        expect("rows 10");
        acknowledge("rows 10");
        expect("progress 10", "rows 30");
        acknowledge("rows 30");
        expect("progress 10");
        assertEquals(List.of(), durable);
        acknowledge("progress 10");
        expect("progress 20");
        acknowledge("progress 20");
        expect("progress 30");
        acknowledge("progress 30");
        expect();
        assertEquals(List.of(10L, 20L, 30L), durable);
    }

    @Test
    void shouldStoreHeldRowsBeforeItFinishes() throws Exception
    {
        isHolding = true;
        start(10);
        expect("rows 10");
        acknowledge("rows 10");
        expect();
        pipeline.finish();
        LockSupport.unpark(thread);
        expect("held rows");
        acknowledge("held rows");
        expect("progress 10");
        acknowledge("progress 10");
        run.get();
        assertEquals(List.of(10L), durable);
    }

    @Test
    void shouldWriteNoProgressPastARejectedBatch() throws InterruptedException
    {
        start(20);
        expect("rows 10", "rows 20");
        acknowledge("rows 20");
        unanswered.remove("rows 10").completeExceptionally(new InvalidQueryException(null, "no such column"));
        assertEquals(SinkHaltedException.class, assertThrows(ExecutionException.class, run::get).getCause().getClass());
        assertEquals(Set.of(), unanswered.keySet());
        assertEquals(List.of(), durable);
    }

    @Test
    void shouldStayRetryingWhenAnotherThreadOfTheSinkSucceeds() throws InterruptedException
    {
        status.running();
        start(10);
        expect("rows 10");
        unanswered.remove("rows 10").completeExceptionally(new DriverTimeoutException("slow"));
        expect("rows 10");
        status.running();
        assertEquals(SinkStatus.State.RETRYING, status.state());
        acknowledge("rows 10");
        expect("progress 10");
        assertEquals(SinkStatus.State.RUNNING, status.state());
    }
}
