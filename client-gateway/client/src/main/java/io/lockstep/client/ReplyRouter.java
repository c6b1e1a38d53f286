package io.lockstep.client;

import org.agrona.DirectBuffer;

import java.util.List;

/**
 * Sits between {@link Conversation} and the listener, and gets each accepted reply. This base class only forwards them.
 */
class ReplyRouter
{
    final ReplyDispatcher dispatcher;

    ReplyRouter(final ExchangeClient.Context context)
    {
        dispatcher = new ReplyDispatcher(context);
    }

    void onReply(final DirectBuffer buffer, final int offset, final int length)
    {
        dispatcher.dispatch(buffer, offset);
    }

    /** Takes the answers to ReportQueries, their rejects included, and all unknown templates. */
    void onOther(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
    }

    void onConnected()
    {
    }

    void onDisconnected()
    {
    }

    int poll(final long nowNs)
    {
        return 0;
    }

    List<Long> accountIds()
    {
        return List.of();
    }

    boolean isHolding()
    {
        return false;
    }

    void requestSnapshot(final long accountId)
    {
        throw withoutRecovery();
    }

    boolean requestPublicId(final long accountId, final long orderId)
    {
        throw withoutRecovery();
    }

    long historyId()
    {
        throw withoutRecovery();
    }

    private static IllegalStateException withoutRecovery()
    {
        return new IllegalStateException("this client does not recover reports; see recoveryTimeoutNs");
    }

    void close()
    {
    }
}
