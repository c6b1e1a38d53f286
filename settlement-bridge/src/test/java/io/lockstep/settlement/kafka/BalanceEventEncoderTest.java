package io.lockstep.settlement.kafka;

import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LegType;
import io.lockstep.client.event.ReferenceData;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BalanceEventEncoderTest
{
    @Test
    void shouldWriteAmountsAsDecimalsAndRaw()
    {
        final LedgerLeg leg = new LedgerLeg(
            7, 0, 1001, 1, -1_000_000, 1_000_000, 999_999_000_000L, 1_000_000, 2, LegType.LOCK, "3",
            LedgerLeg.NO_ACCOUNT, "", 1_765L);
        assertEquals("{\"event_seq\":7,\"leg\":0,\"user_id\":1001,\"asset_id\":1,\"asset\":\"BTC\",\"version\":2," +
            "\"event_type\":\"lock\",\"ref_id\":\"3\"," +
            "\"delta_avail\":\"-0.01000000\",\"delta_avail_raw\":\"-1000000\"," +
            "\"delta_frozen\":\"0.01000000\",\"delta_frozen_raw\":\"1000000\"," +
            "\"avail\":\"9999.99000000\",\"avail_raw\":\"999999000000\"," +
            "\"frozen\":\"0.01000000\",\"frozen_raw\":\"1000000\",\"time_ns\":\"1765\"}",
            new String(new BalanceEventEncoder().encode(leg, new ReferenceData.Asset(1, 8, "BTC"), 0),
            StandardCharsets.UTF_8));
    }

    @Test
    void shouldTellTheOtherAccountOfATransferAndTheNoteOfAnAdjustment()
    {
        final LedgerLeg leg = new LedgerLeg(
            7, 0, 1001, 1, -5, 0, 95, 0, 2, LegType.TRANSFER_OUT, "t-1", 1002, "ticket-9", 1_765L);
        final String json = new String(new BalanceEventEncoder().encode(leg, new ReferenceData.Asset(1, 0, "BTC"), 0),
            StandardCharsets.UTF_8);
        assertTrue(json.endsWith(
            "\"frozen_raw\":\"0\",\"counterparty_user_id\":1002,\"note\":\"ticket-9\",\"time_ns\":\"1765\"}"), json);
    }
}
