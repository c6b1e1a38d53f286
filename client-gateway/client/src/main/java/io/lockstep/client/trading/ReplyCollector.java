package io.lockstep.client.trading;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.sbe.client.AssetReportDecoder;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.InstrumentReportDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** Keeps copies of the replies that a {@link TradingClient} awaits, and of its account's fills. Not thread-safe. */
final class ReplyCollector implements ExchangeListener
{
    /** Bounds the queue of fills, so that a program that never reads them does not run out of memory. */
    static final int MAX_FILLS = 100_000;

    final List<ExecutionReportDecoder> fills = new ArrayList<>();
    final List<ExecutionReportDecoder> snapshot = new ArrayList<>();
    final List<RawBalance> balances = new ArrayList<>();
    /** The account whose fills are kept. It is 0 until the account is known; meanwhile all accounts' fills are kept. */
    long accountId;
    /** Why some fills will never come; null if none is lost. */
    String lostFills;
    /** Null while a snapshot is awaited. */
    ReplayStatus snapshotStatus;
    ExecutionReportDecoder order;
    InstrumentReportDecoder instrument;
    Asset asset;
    /** Null until the response has ended. */
    RejectCode code;
    boolean isUnknown;

    private long awaitedId;

    record RawBalance(int assetId, long available, long held)
    {
    }

    void await(final long correlationId)
    {
        awaitedId = correlationId;
        order = null;
        code = null;
        isUnknown = false;
        balances.clear();
    }

    private static DirectBuffer copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        return copy;
    }

    private static ExecutionReportDecoder copy(final ExecutionReportDecoder report)
    {
        final int length = report.encodedLength();
        return new ExecutionReportDecoder().wrap(copy(report.buffer(), report.offset(), length), 0, length, 0);
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        onLateReport(report);
        if (awaitedId == report.correlationId())
        {
            // The response begins with the command's order, and may continue with the account's orders that it matched.
            if (null == order || order.orderId() == report.orderId())
            {
                order = copy(report);
            }
            end(report.correlationId(), Bool.TRUE == report.lastOfCommand());
        }
    }

    @Override
    public void onLateReport(final ExecutionReportDecoder report)
    {
        if (ExecType.TRADE != report.execType() || 0 != accountId && accountId != report.accountId())
        {
            return;
        }
        if (fills.size() < MAX_FILLS)
        {
            fills.add(copy(report));
        }
        else
        {
            lostFills = "more than " + MAX_FILLS + " were waiting";
        }
    }

    private void end(final long correlationId, final boolean isLast)
    {
        if (awaitedId == correlationId && isLast)
        {
            code = RejectCode.NONE;
        }
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        if (awaitedId == result.correlationId())
        {
            code = result.code();
        }
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
        if (awaitedId == report.correlationId())
        {
            end(report.correlationId(), Bool.TRUE == report.lastOfCommand());
            for (final BalanceReportDecoder.BalancesDecoder each : report.balances())
            {
                // Replace any earlier balance of this asset, because a failover can repeat the first parts of the
                // report.
                balances.removeIf((earlier) -> earlier.assetId == each.assetId());
                balances.add(new RawBalance(each.assetId(), each.available(), each.held()));
            }
        }
    }

    @Override
    public void onInstrumentReport(final InstrumentReportDecoder report)
    {
        final int length = report.encodedLength();
        instrument = awaitedId != report.correlationId() ? instrument :
            new InstrumentReportDecoder().wrap(copy(report.buffer(), report.offset(), length), 0, length, 0);
        end(report.correlationId(), true);
    }

    @Override
    public void onAssetReport(final AssetReportDecoder report)
    {
        asset = awaitedId != report.correlationId() ? asset :
            new Asset(report.assetId(), report.code(), report.scale());
        end(report.correlationId(), true);
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        isUnknown |= awaitedId == correlationId;
    }

    @Override
    public void onSnapshotBegin(final long ofAccountId, final long accountSeq)
    {
        if (accountId == ofAccountId)
        {
            snapshot.clear();
        }
    }

    @Override
    public void onSnapshotOrder(final ExecutionReportDecoder report)
    {
        if (accountId == report.accountId())
        {
            snapshot.add(copy(report));
        }
    }

    @Override
    public void onSnapshotEnd(final long ofAccountId, final long accountSeq)
    {
        snapshotStatus = accountId == ofAccountId ? ReplayStatus.COMPLETE : snapshotStatus;
    }

    @Override
    public void onRecoveryFailed(final long ofAccountId, final long lastAccountSeq, final ReplayStatus reason)
    {
        if (0 != accountId && accountId != ofAccountId)
        {
            return;
        }
        if (ReplayStatus.UNAVAILABLE == reason || ReplayStatus.NOT_SUPPORTED == reason)
        {
            snapshotStatus = reason;
        }
        if (ReplayStatus.UNAVAILABLE == reason && ExchangeClient.FROM_SNAPSHOT != lastAccountSeq)
        {
            System.err.println("lockstep client: no gateway answers; missed fills are delivered when one is back");
        }
        else
        {
            lostFills = "those after report " + lastAccountSeq + " cannot be fetched: " + reason;
        }
    }
}
