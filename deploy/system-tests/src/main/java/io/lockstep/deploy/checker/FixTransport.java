package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.process.Await;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.ClientTls;

import java.net.InetSocketAddress;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * One account's two sessions in plain FIX 4.4: order entry at one gateway, and drop copy at the other. The reports of
 * both are recorded.
 */
final class FixTransport implements Transport
{
    private final InetSocketAddress orderEntryAddress;
    private final InetSocketAddress dropCopyAddress;
    private final SSLContext tls;
    private final long accountId;
    private final ApiKey key;
    private final ClientHistory history;
    private final boolean hasReplays;
    private volatile RecordedFixSession orderEntry;
    private volatile RecordedFixSession dropCopy;

    FixTransport(
        final Endpoints endpoints, final long accountId, final ApiKey key, final ClientHistory history,
        final boolean hasReplays)
    {
        this.hasReplays = hasReplays;
        final int home = AccountClient.homeGateway(accountId);
        this.orderEntryAddress = endpoints.gateway(home).fixOrderEntry();
        this.dropCopyAddress = endpoints.gateway(3 - home).fixDropCopy();
        this.tls = ClientTls.trusting(endpoints.fixCertificate());
        this.accountId = accountId;
        this.key = key;
        this.history = history;
    }

    /** Logs on again where necessary, and returns true if both sessions are open. */
    synchronized boolean connect()
    {
        if (null == orderEntry || !orderEntry.isOpen())
        {
            orderEntry = new RecordedFixSession(accountId, false, history, hasReplays ? orderEntry : null);
            orderEntry.logOn(orderEntryAddress, tls, key);
        }
        if (null == dropCopy || !dropCopy.isOpen())
        {
            dropCopy = new RecordedFixSession(accountId, true, history, hasReplays ? dropCopy : null);
            dropCopy.logOn(dropCopyAddress, tls, key);
        }
        return orderEntry.isOpen() && dropCopy.isOpen();
    }

    @Override
    public synchronized void send(final Request request, final AnswerHandler handler)
    {
        connect();
        orderEntry.send(request, handler);
    }

    /**
     * Ends both sessions once they have reported a last order.
     *
     * @param lastOrder places that order, and returns its client order id.
     */
    void finish(final Supplier<String> lastOrder)
    {
        Await.require(TIMEOUT_MS, this::connect, () -> "account " + accountId + " cannot log on over FIX");
        final String id = lastOrder.get();
        orderEntry.finish(id);
        dropCopy.finish(id);
    }

    void cut()
    {
        for (final RecordedFixSession connection : new RecordedFixSession[]{orderEntry, dropCopy})
        {
            if (null != connection)
            {
                connection.end();
            }
        }
    }
}
