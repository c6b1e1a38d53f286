package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.EmptyLogon;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.gateway.model.ReadModel;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A session gets every message in order, or a Logout. */
class ReportQueueTest
{
    private static final long ACCOUNT_ID = 1001;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<Object> sent = new ArrayList<>();
    private final List<String> logouts = new ArrayList<>();
    private int room;
    private final FixSession session = (FixSession)Proxy.newProxyInstance(
        FixSession.class.getClassLoader(), new Class<?>[]{FixSession.class}, (proxy, method, args) ->
        switch (method.getName())
        {
            case "profile" -> FixProfile.PLAIN;
            case "logon" -> EmptyLogon.MESSAGE;
            case "channel" -> channel;
            case "isWritable" -> sent.size() < room;
            case "send" -> sent.add(args[0]);
            case "logout" -> logouts.add((String)args[0]);
            default -> null;
        });
    private final ReportQueue.Budget budget = new ReportQueue.Budget(100);
    private final ReportQueue queue = new ReportQueue(session, new ReportWriter(session, true), budget, false);

    private List<FixWriter> add(final int count)
    {
        final List<FixWriter> messages =
            Stream.generate(() -> new FixWriter(FixProfile.PLAIN, "8")).limit(count).toList();
        messages.forEach(queue::add);
        channel.runPendingTasks();
        return messages;
    }

    @Test
    void shouldHoldMessagesBackInOrderWhileTheSocketIsFull()
    {
        room = 2;
        final List<FixWriter> messages = new ArrayList<>(add(5));
        assertEquals(messages.subList(0, 2), sent);
        room = 10;
        messages.addAll(add(1));
        queue.drain();
        assertEquals(messages, sent);
        assertEquals(0, budget.usedMessages().get());
    }

    @Test
    void shouldConfirmALogoutOnlyOnceTheClientHasTakenTheBacklog()
    {
        room = 2;
        final List<FixWriter> messages = add(5);
        queue.whenDrained(() -> logouts.add("confirmed"));
        channel.runPendingTasks();
        assertEquals(List.of(), logouts);
        room = 5;
        queue.drain();
        assertEquals(messages, sent);
        assertEquals(List.of("confirmed"), logouts);
    }

    @Test
    void shouldLogOutASlowReaderInsteadOfSkippingAMessage()
    {
        add(100);
        assertEquals(List.of(), logouts);
        add(2);
        assertEquals(List.of("101 messages are unread; reports may be missing, so query your orders"), logouts);
        room = 1_000;
        add(1);
        queue.drain();
        assertEquals(List.of(), sent);
        assertEquals(0, budget.usedMessages().get());
    }

    @Test
    void shouldLogOutWhenTheEventStreamStopsOrHasAGap()
    {
        final ReportPublisher publisher = new ReportPublisher();
        publisher.subscribe(ACCOUNT_ID, queue);
        publisher.onReady(new ReadModel(), 0);
        publisher.subscribe(ACCOUNT_ID, new ReportQueue(session, new ReportWriter(session, true), budget, false));
        publisher.onStopped(0);
        publisher.onStopped(1);
        channel.runPendingTasks();
        assertEquals(2, logouts.size());
    }
}
