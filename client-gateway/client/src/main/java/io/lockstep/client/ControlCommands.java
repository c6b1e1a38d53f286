package io.lockstep.client;

import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.DecideApprovalEncoder;
import io.lockstep.sbe.client.OpenExchangeEncoder;
import io.lockstep.sbe.client.ResumeTradingEncoder;
import io.lockstep.sbe.client.SetApprovalRuleEncoder;
import io.lockstep.sbe.client.SetOrderLimitsEncoder;
import io.lockstep.sbe.client.UpdateInstrumentEncoder;
import io.lockstep.sbe.common.ClosureReason;

/** The commands that change the rules of a running exchange, close it and open it. See {@link ExchangeCommands}. */
public abstract class ControlCommands extends ApiKeyCommands
{
    /** The threshold in {@link #setApprovalRule} that no amount exceeds. */
    public static final long NO_THRESHOLD = Long.MIN_VALUE;

    private final Conversation tracker;
    private final AdminEncoder admin;

    ControlCommands(final Conversation tracker)
    {
        super(tracker);
        this.tracker = tracker;
        this.admin = new AdminEncoder(tracker);
    }

    /**
     * Returns each instrument that {@code haltTrading} stopped to its earlier status, unless its status was set since.
     * The response is one result, whose affected orders count the instruments. Needs feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long resumeTrading()
    {
        return tracker.sendExclusive(
            ResumeTradingEncoder.TEMPLATE_ID, admin.resumeTrading(), Conversation.ADMINISTRATION);
    }

    /**
     * Changes an instrument's trading rules. Open orders that are off the new tick, lot or price limits are cancelled,
     * and the response is one result with their number. Needs feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long updateInstrument(final InstrumentUpdateRequest request)
    {
        return tracker.sendExclusive(
            UpdateInstrumentEncoder.TEMPLATE_ID, admin.updateInstrument(request), Conversation.ADMINISTRATION);
    }

    /**
     * Limits the open orders of each account, and the amendments of an order. Sets all five limits; 0 is unlimited.
     * Needs feature level 6.
     *
     * @param instrumentId 0 for the limits over all instruments.
     * @param maxOrders over all instruments only; an instrument has {@link InstrumentRequest#maxOpenOrders}.
     * @param maxAlgoOrders stop-loss and take-profit orders.
     * @param maxAmendments for one instrument only.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setOrderLimits(
        final int instrumentId,
        final int maxOrders,
        final int maxAlgoOrders,
        final int maxIcebergOrders,
        final int maxOrderLists,
        final int maxAmendments)
    {
        return tracker.sendExclusive(
            SetOrderLimitsEncoder.TEMPLATE_ID,
            admin.setOrderLimits(
                instrumentId, maxOrders, maxAlgoOrders, maxIcebergOrders, maxOrderLists, maxAmendments),
            Conversation.ADMINISTRATION);
    }

    /**
     * Closes the exchange: nothing trades, and no money leaves an account. Needs feature level 7.
     *
     * @param reason not NONE.
     * @param idFloor the lowest id of the next order and trade, or 0; see {@link io.lockstep.sbe.IdFloor}.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long closeExchange(final ClosureReason reason, final long idFloor)
    {
        return tracker.sendExclusive(
            CloseExchangeEncoder.TEMPLATE_ID, admin.closeExchange(reason, idFloor), Conversation.ADMINISTRATION);
    }

    /**
     * Opens a closed exchange. Needs feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long openExchange()
    {
        return tracker.sendExclusive(
            OpenExchangeEncoder.TEMPLATE_ID, admin.openExchange(), Conversation.ADMINISTRATION);
    }

    /**
     * Sets the amounts of an asset above which a second person must approve. Raising a threshold needs a second person
     * too. Needs feature level 7.
     *
     * @param adjustmentsAbove in minor units, or {@link #NO_THRESHOLD}; 0 for every adjustment.
     * @param withdrawalsAbove in minor units, or {@link #NO_THRESHOLD}; 0 for every withdrawal.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setApprovalRule(final int assetId, final long adjustmentsAbove, final long withdrawalsAbove)
    {
        return tracker.sendExclusive(
            SetApprovalRuleEncoder.TEMPLATE_ID, admin.setApprovalRule(assetId, adjustmentsAbove, withdrawalsAbove),
            Conversation.ADMINISTRATION);
    }

    /**
     * Approves or declines a command that was rejected with APPROVAL_REQUIRED. Needs feature level 7.
     *
     * @param approvalId from the ApprovalChanged event.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long decideApproval(final long approvalId, final boolean isApproved)
    {
        return tracker.sendExclusive(
            DecideApprovalEncoder.TEMPLATE_ID, admin.decideApproval(approvalId, isApproved),
            Conversation.ADMINISTRATION);
    }
}
