package io.lockstep.client;

import io.lockstep.sbe.client.AccountSeqReportDecoder;
import io.lockstep.sbe.client.ForwardedReportQueryDecoder;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/** Registers a gateway's session as a server of replays, and hands it the forwarded queries. Not thread-safe. */
final class ReportServerRouter extends ReplyRouter
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ForwardedReportQueryDecoder query = new ForwardedReportQueryDecoder();
    private final ExchangeClient.Context context;
    private final ReportQuerySender sender;
    private boolean isRegistered = true;
    private long retryAtNs;

    ReportServerRouter(final ExchangeClient.Context context, final ReportQuerySender sender)
    {
        super(context);
        this.context = context;
        this.sender = sender;
    }

    /** Registers again, because a leader that has started from a snapshot does not know the report servers. */
    @Override
    void onConnected()
    {
        isRegistered = false;
        retryAtNs = context.nanoClock().nanoTime();
    }

    @Override
    int poll(final long nowNs)
    {
        if (isRegistered || nowNs - retryAtNs < 0 ||
            !sender.send(ReportQueryKind.SERVE, ReportQuerySender.PROBE_ID, 0, 0, 0))
        {
            return 0;
        }
        retryAtNs = nowNs + RETRY_NS;
        return 1;
    }

    @Override
    void onOther(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        isRegistered |= AccountSeqReportDecoder.TEMPLATE_ID == templateId;
        if (ForwardedReportQueryDecoder.TEMPLATE_ID == templateId)
        {
            context.reportServer().accept(query.wrapAndApplyHeader(buffer, offset, header));
        }
    }
}
