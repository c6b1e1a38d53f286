package io.lockstep.client.event;

/**
 * One change of one balance. All amounts are in minor units of the asset.
 *
 * @param leg the index within the event, from 0. Together with {@code eventSeq}, it identifies the leg permanently.
 * @param available the available balance after the change.
 * @param held the held balance after the change.
 * @param version the balance's version after the change; it increases by 1 per leg.
 * @param refId the order id, trade id or transfer id.
 * @param counterpartyAccountId the other account of a transfer; otherwise {@link #NO_ACCOUNT}.
 * @param note the administrator's reason for an adjustment; otherwise empty.
 * @param clusterTimeNs the cluster time of the command.
 */
public record LedgerLeg(
    long eventSeq,
    int leg,
    long accountId,
    int assetId,
    long availableDelta,
    long heldDelta,
    long available,
    long held,
    long version,
    LegType type,
    String refId,
    long counterpartyAccountId,
    String note,
    long clusterTimeNs)
{
    /** The counterparty of a leg that has none. */
    public static final long NO_ACCOUNT = 0;
}
