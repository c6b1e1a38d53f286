package io.lockstep.settlement.export;

import io.lockstep.sbe.event.CommandRejectedDecoder;

/** Encodes one order record as one line of JSON. */
interface OrderRecordEncoder
{
    /** An event has at most two records: both sides of a trade, or an order and its replacement. */
    int RECORDS_PER_EVENT = 2;

    /** One order's side of a trade. Price and quantity are mantissas. */
    record Fill(long tradeId, long price, long quantity, boolean isTaker)
    {
    }

    /** @param fill null unless this record is a trade. */
    String encode(long sequence, long timeNs, ExportedOrder order, OrderEvent event, Fill fill);

    /** Returns null if this format has no record for the reject. */
    String encodeReject(long sequence, long timeNs, CommandRejectedDecoder reject);
}
