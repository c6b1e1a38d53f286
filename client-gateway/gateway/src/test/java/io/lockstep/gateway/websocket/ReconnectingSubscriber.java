package io.lockstep.gateway.websocket;

/**
 * Keeps a local book and account as documented. After a disconnect it reconnects, takes a new depth snapshot, and
 * queries the account. Not thread-safe.
 */
final class ReconnectingSubscriber implements AutoCloseable
{
    private final RealExchange exchange;
    private final StreamedAccount account;
    private SocketClient depth;
    private SocketClient events;
    private StreamedBook book;
    private int connections;
    private int updates;
    private int reports;
    private int deposits;

    ReconnectingSubscriber(final RealExchange exchange)
    {
        this.exchange = exchange;
        this.account = new StreamedAccount(exchange::ask);
        connect();
    }

    private void connect()
    {
        connections++;
        final String listenKey = exchange.listenKey();
        depth = new SocketClient(exchange.listeningPort(), "/ws/btcusdt@depth@100ms");
        events = new SocketClient(exchange.listeningPort(), "/ws/" + listenKey);
        // The answers say that both subscriptions have begun.
        requireAnswered(depth);
        requireAnswered(events);
        book = new StreamedBook(exchange.depth());
        account.catchUp();
    }

    /** Events may come before the answer. */
    private static void requireAnswered(final SocketClient client)
    {
        client.send("{\"method\":\"LIST_SUBSCRIPTIONS\",\"id\":1}");
        String message = client.next();
        while (!message.endsWith("\"id\":1}"))
        {
            message = client.next();
        }
    }

    /** Hear all that has happened, and compare it with what somebody learns who asks. */
    void requireSameAsAsked(final String where)
    {
        if (depth.closing.isDone() || events.closing.isDone())
        {
            close();
            connect();
        }
        final long updateId = exchange.changeBook();
        while (!book.hasReached(updateId))
        {
            book.update(depth.next());
            updates++;
        }
        book.requireSameAs(exchange.depth(), where);

        final String amount = "0.0000" + (1_000 + ++deposits);
        exchange.deposit("1001", "USDT", amount, "last-" + deposits);
        boolean isLast = false;
        while (!isLast)
        {
            final String event = events.next();
            isLast = event.contains("\"d\":\"" + amount + '"');
            account.hear(event);
            reports++;
        }
        account.hear(events.next());
        account.requireComplete(where);
    }

    int connections()
    {
        return connections;
    }

    @Override
    public void close()
    {
        depth.close();
        events.close();
    }

    @Override
    public String toString()
    {
        return connections + " connections, " + updates + " updates of the book, " + reports + " events of the account";
    }
}
