package io.lockstep.client;

import io.lockstep.sbe.client.AssetReportDecoder;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.InstrumentReportDecoder;
import io.lockstep.sbe.client.PublicIdReportDecoder;
import io.lockstep.sbe.client.QuoteReportDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;

import java.util.List;
import java.util.function.Consumer;

/** Decodes a reply and calls the listener, whose exceptions go to the error handler. Not thread-safe. */
final class ReplyDispatcher
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder execution = new ExecutionReportDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private final CopyReportDecoder copy = new CopyReportDecoder();
    private final QuoteReportDecoder quotes = new QuoteReportDecoder();
    private final BalanceReportDecoder balances = new BalanceReportDecoder();
    private final StateHashReportDecoder stateHash = new StateHashReportDecoder();
    private final PublicIdReportDecoder publicId = new PublicIdReportDecoder();
    private final InstrumentReportDecoder instrument = new InstrumentReportDecoder();
    private final AssetReportDecoder asset = new AssetReportDecoder();
    private final ExchangeListener listener;
    private final ErrorHandler errorHandler;

    ReplyDispatcher(final ExchangeClient.Context context)
    {
        listener = context.listener();
        errorHandler = context.errorHandler();
    }

    void dispatch(final DirectBuffer buffer, final int offset)
    {
        try
        {
            switch (header.wrap(buffer, offset).templateId())
            {
                case ExecutionReportDecoder.TEMPLATE_ID ->
                    listener.onExecutionReport(execution.wrapAndApplyHeader(buffer, offset, header));
                case CommandResultDecoder.TEMPLATE_ID ->
                    listener.onCommandResult(result.wrapAndApplyHeader(buffer, offset, header));
                case CopyReportDecoder.TEMPLATE_ID ->
                    listener.onCopyReport(copy.wrapAndApplyHeader(buffer, offset, header));
                case QuoteReportDecoder.TEMPLATE_ID ->
                    listener.onQuoteReport(quotes.wrapAndApplyHeader(buffer, offset, header));
                case BalanceReportDecoder.TEMPLATE_ID ->
                    listener.onBalanceReport(balances.wrapAndApplyHeader(buffer, offset, header));
                case PublicIdReportDecoder.TEMPLATE_ID ->
                    listener.onPublicId(publicId.wrapAndApplyHeader(buffer, offset, header));
                case InstrumentReportDecoder.TEMPLATE_ID ->
                    listener.onInstrumentReport(instrument.wrapAndApplyHeader(buffer, offset, header));
                case AssetReportDecoder.TEMPLATE_ID ->
                    listener.onAssetReport(asset.wrapAndApplyHeader(buffer, offset, header));
                default -> listener.onStateHashReport(stateHash.wrapAndApplyHeader(buffer, offset, header));
            }
        }
        catch (final Exception ex)
        {
            errorHandler.onError(ex);
        }
    }

    void dispatchSnapshot(final long accountId, final long accountSeq, final List<DirectBuffer> entries)
    {
        call((target) -> target.onSnapshotBegin(accountId, accountSeq));
        for (final DirectBuffer entry : entries)
        {
            final int templateId = header.wrap(entry, 0).templateId();
            if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
            {
                call((target) -> target.onSnapshotOrder(execution.wrapAndApplyHeader(entry, 0, header)));
            }
            else if (BalanceReportDecoder.TEMPLATE_ID == templateId)
            {
                call((target) -> target.onSnapshotBalances(balances.wrapAndApplyHeader(entry, 0, header)));
            }
        }
        call((target) -> target.onSnapshotEnd(accountId, accountSeq));
    }

    void dispatchFailure(final long accountId, final long accountSeq, final ReplayStatus reason)
    {
        call((target) -> target.onRecoveryFailed(accountId, accountSeq, reason));
    }

    void dispatchLate(final DirectBuffer buffer, final int offset)
    {
        call((target) -> target.onLateReport(execution.wrapAndApplyHeader(buffer, offset, header)));
    }

    void call(final Consumer<ExchangeListener> callback)
    {
        try
        {
            callback.accept(listener);
        }
        catch (final Exception ex)
        {
            errorHandler.onError(ex);
        }
    }
}
