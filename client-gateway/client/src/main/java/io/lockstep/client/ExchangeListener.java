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
import io.lockstep.sbe.client.SiteReportDecoder;
import io.lockstep.sbe.client.StateHashReportDecoder;

/**
 * Receives the responses and connection events of an {@link ExchangeClient}, from within {@link ExchangeClient#poll()}.
 * A listener may send commands, but must not poll or close the client. Decoders are flyweights, valid only during the
 * call. A command's response is delivered once, even if the command was resent.
 * <p>
 * An exception thrown here goes to the client's error handler, and the response is not delivered again.
 */
public interface ExchangeListener
{
    /**
     * Reports an order's change, or responds to an order query. A command's response ends with the report whose {@code
     * lastOfCommand} is TRUE. {@code correlationId} has its SBE null value if no command of this session caused the
     * report.
     */
    void onExecutionReport(ExecutionReportDecoder report);

    /**
     * Responds to every command that has no report of its own, and to rejected commands. A {@code code} of NONE means
     * that the command was applied.
     */
    void onCommandResult(CommandResultDecoder result);

    /** Reports an account's balances. The response may have several parts; the last has {@code lastOfCommand} TRUE. */
    void onBalanceReport(BalanceReportDecoder report);

    /**
     * Responds to {@link ExchangeClient#replaceQuotes} with the order at each level. The execution reports of the
     * orders that changed come first, without a correlation id.
     */
    default void onQuoteReport(final QuoteReportDecoder report)
    {
    }

    /** Reports the hash of the exchange's state at one log position. */
    default void onStateHashReport(final StateHashReportDecoder report)
    {
    }

    /** Responds to {@link ExchangeClient#queryInstrument}. */
    default void onInstrumentReport(final InstrumentReportDecoder report)
    {
    }

    /** Responds to {@link ExchangeClient#queryAsset}. */
    default void onAssetReport(final AssetReportDecoder report)
    {
    }

    /**
     * Reports that a command duplicates an earlier one and had no effect. The original's result follows. Any earlier
     * reports for this command belong to a response that was interrupted.
     */
    default void onCopyReport(final CopyReportDecoder report)
    {
    }

    /** Reports that a command was resent without its idempotency key, because the cluster is below feature level 5. */
    default void onRequestKeyIgnored(final long correlationId)
    {
    }

    /**
     * Reports that no response arrived within the reply timeout, so the command may or may not have been applied. It is
     * called exactly once per command. A late response is still delivered through the other methods.
     *
     * @param templateId the command's SBE template id.
     */
    void onOutcomeUnknown(long correlationId, int templateId);

    /** Reports that a session was opened, or moved to a new leader. Pending commands are being resent. */
    default void onConnected(final int leaderMemberId)
    {
    }

    /** Reports that the session was lost. The client reconnects by itself, and retains its pending commands. */
    default void onDisconnected()
    {
    }

    /** Says why there is no session: after {@link #onDisconnected}, and after a rejected logon. */
    default void onSessionEnded(final SessionEndReason reason)
    {
    }

    /**
     * Reports that all replies are held until missed reports or a snapshot have been fetched. Orders may fill
     * meanwhile without a report, so a maker should cancel its quotes. Commands are still sent.
     *
     * @param lastAccountSeq of the last report that was delivered.
     */
    default void onRecoveryStarted(final long accountId, final long lastAccountSeq)
    {
    }

    /** Reports that no reply is held any more. */
    default void onRecoveryEnded()
    {
    }

    /**
     * Begins an account's state as of one report. It comes right after that report, and replaces all that is known
     * about the account. Its orders and balances follow within the same poll.
     */
    default void onSnapshotBegin(final long accountId, final long accountSeq)
    {
    }

    /** An open order of the snapshot, as a STATUS report. */
    default void onSnapshotOrder(final ExecutionReportDecoder order)
    {
    }

    /** Balances of the snapshot, in one or more parts. Deposits and withdrawals count up to {@code asOfEventSeq}. */
    default void onSnapshotBalances(final BalanceReportDecoder balances)
    {
    }

    /** Ends the snapshot. The account's next report has {@code accountSeq + 1}. */
    default void onSnapshotEnd(final long accountId, final long accountSeq)
    {
    }

    /**
     * Reports that missed reports, or a snapshot, could not be fetched. Delivery goes on after the gap. After EXPIRED
     * and UNKNOWN_SEQUENCE a snapshot follows. After UNAVAILABLE the client fetches the gap once a gateway is back,
     * for {@link #onLateReport}. The default prints to standard error.
     *
     * @param lastAccountSeq of the last report before the gap; {@link ExchangeClient#FROM_SNAPSHOT} if that is unknown.
     */
    default void onRecoveryFailed(final long accountId, final long lastAccountSeq, final ReplayStatus reason)
    {
        System.err.println("lockstep client: cannot fetch the reports of account " + accountId + " after number " +
            lastAccountSeq + ": " + reason + "; see ExchangeListener.onRecoveryFailed");
    }

    /**
     * Delivers a report from a gap that was UNAVAILABLE. Later reports have already been delivered, so count its fill,
     * but ignore its order state and its accountSeq.
     */
    default void onLateReport(final ExecutionReportDecoder report)
    {
    }

    /**
     * Reports that {@link #onLateReport} has delivered a whole gap. A snapshot follows the account's last gap.
     *
     * @param lastAccountSeq as {@link #onRecoveryFailed} has named it.
     */
    default void onGapRepaired(final long accountId, final long lastAccountSeq)
    {
    }

    /** Answers {@link ExchangeClient#requestPublicId}. Check the status first. */
    default void onPublicId(final PublicIdReportDecoder report)
    {
    }

    /**
     * Precedes the result of a money command with the site's epoch, unless that is 0. If its state is UNCONFIRMED or
     * NO_STANDBY, {@link #onOutcomeUnknown} follows instead of a result.
     */
    default void onSiteReport(final SiteReportDecoder report)
    {
    }
}
