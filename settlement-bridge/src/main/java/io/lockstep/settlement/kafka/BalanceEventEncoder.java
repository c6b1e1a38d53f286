package io.lockstep.settlement.kafka;

import io.lockstep.client.event.Decimals;
import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.ReferenceData;

import java.nio.charset.StandardCharsets;

/**
 * Encodes a balance leg as a JSON record of {@code balance.events}. Amounts are strings, because most JSON parsers
 * cannot hold 64-bit numbers. Each appears twice: as a decimal, and in minor units. Single-threaded.
 */
public final class BalanceEventEncoder
{
    private final StringBuilder out = new StringBuilder(512);

    /**
     * Returns UTF-8 JSON. No string needs escaping, because the core validates ids and codes.
     *
     * @param siteEpoch is left out unless it is positive.
     */
    public byte[] encode(final LedgerLeg leg, final ReferenceData.Asset asset, final long siteEpoch)
    {
        out.setLength(0);
        out.append("{\"event_seq\":").append(leg.eventSeq())
            .append(",\"leg\":").append(leg.leg())
            .append(",\"user_id\":").append(leg.accountId())
            .append(",\"asset_id\":").append(leg.assetId())
            .append(",\"asset\":\"").append(asset.code())
            .append("\",\"version\":").append(leg.version())
            .append(",\"event_type\":\"").append(leg.type().word())
            .append("\",\"ref_id\":\"").append(leg.refId()).append('"');
        amount("delta_avail", leg.availableDelta(), asset.scale());
        amount("delta_frozen", leg.heldDelta(), asset.scale());
        amount("avail", leg.available(), asset.scale());
        amount("frozen", leg.held(), asset.scale());
        if (LedgerLeg.NO_ACCOUNT != leg.counterpartyAccountId())
        {
            out.append(",\"counterparty_user_id\":").append(leg.counterpartyAccountId());
        }
        if (!leg.note().isEmpty())
        {
            out.append(",\"note\":\"").append(leg.note()).append('"');
        }
        if (siteEpoch > 0)
        {
            out.append(",\"site_epoch\":").append(siteEpoch);
        }
        out.append(",\"time_ns\":\"").append(leg.clusterTimeNs()).append("\"}");
        return out.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** The epoch of a money command's event, or 0. */
    public static long siteEpochOf(final EventView event)
    {
        return EventType.BALANCE_CHANGED == event.type() ? Math.max(0, event.balance().siteEpoch()) : 0;
    }

    private void amount(final String name, final long value, final int scale)
    {
        out.append(",\"").append(name).append("\":\"");
        Decimals.append(out, value, scale);
        out.append("\",\"").append(name).append("_raw\":\"").append(value).append('"');
    }
}
