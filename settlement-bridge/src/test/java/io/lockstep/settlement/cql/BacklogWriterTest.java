package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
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

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Uses a fake store whose acknowledgements the test controls. Batches have ten events. */
@Timeout(30)
class BacklogWriterTest implements BacklogWriter.Target
{
    private static final List<SettlementEvent> EVENTS = EventStreamFixture.random(1, 40).events();

    private final Map<String, CompletableFuture<Object>> unanswered = new ConcurrentHashMap<>();
    private final List<Long> durable = new CopyOnWriteArrayList<>();
    private final CqlSession session = (CqlSession)Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[]{CqlSession.class}, (proxy, method, arguments) ->
        unanswered.computeIfAbsent(((SimpleStatement)arguments[0]).getQuery(), (key) -> new CompletableFuture<>()));
    private final SinkStatus status = new SinkStatus();
    private final EventBacklog backlog = new EventBacklog(1 << 20, 10, 0);
    private final BacklogWriter writer =
        new BacklogWriter("test", backlog, new StatementRunner(session, status, 8, Thread::yield), this);
    private volatile boolean isReadingStore;

    @Override
    public void sendRows(final List<SettlementEvent> batch, final StatementRunner runner) throws InterruptedException
    {
        if (isReadingStore)
        {
            writer.awaitEarlierRows();
        }
        runner.send(SimpleStatement.newInstance("rows " + batch.get(batch.size() - 1).eventSeq()));
    }

    @Override
    public Statement<?> progress(final SettlementEvent last)
    {
        return SimpleStatement.newInstance("progress " + last.eventSeq());
    }

    @Override
    public void onProgress(final SettlementEvent last, final int events)
    {
        durable.add(last.eventSeq());
    }

    @AfterEach
    void close()
    {
        writer.close();
    }

    private void start(final int events) throws InterruptedException
    {
        backlog.put(EVENTS.subList(0, events));
        writer.start();
    }

    /** Waits until the writer is blocked with exactly these statements in flight. */
    private void expect(final String... statements)
    {
        await().untilAsserted(() ->
        {
            assertEquals(Thread.State.WAITING, Thread.getAllStackTraces().keySet().stream()
                .filter((thread) -> "test".equals(thread.getName())).findFirst().orElseThrow().getState());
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
        backlog.flush();
        assertEquals(List.of(10L, 20L, 30L), durable);
    }

    @Test
    void shouldNotReadTheStoreWhileEarlierRowsAreInFlight() throws InterruptedException
    {
        isReadingStore = true;
        start(20);
        expect("rows 10");
        acknowledge("rows 10");
        expect("rows 20", "progress 10");
    }

    @Test
    void shouldWriteNoProgressPastARejectedBatch() throws InterruptedException
    {
        start(20);
        expect("rows 10", "rows 20");
        acknowledge("rows 20");
        unanswered.remove("rows 10").completeExceptionally(new InvalidQueryException(null, "no such column"));
        assertThrows(SinkHaltedException.class, backlog::flush);
        assertThrows(SinkHaltedException.class, () -> backlog.put(EVENTS.subList(20, 30)));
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

    @Test
    void shouldReportNothingAfterItWasClosed() throws InterruptedException
    {
        start(10);
        expect("rows 10");
        acknowledge("rows 10");
        expect("progress 10");
        writer.close();
        acknowledge("progress 10");
        assertEquals(List.of(), durable);
    }
}
