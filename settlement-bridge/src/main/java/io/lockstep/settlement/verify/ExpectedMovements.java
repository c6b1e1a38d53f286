package io.lockstep.settlement.verify;

import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.settlement.cql.Table;

import java.util.HashMap;
import java.util.Map;

/**
 * Expected rows of money_movements, deposits_and_withdrawals, withdrawal_holds and withdrawal_ends. Single-threaded.
 */
final class ExpectedMovements
{
    private static final String HELD = "HELD";
    private static final String DONE = "DONE";

    private final ExpectedTables tables;
    private final Map<Transfer, Hold> holds = new HashMap<>();

    private record Transfer(long accountId, String transferId)
    {
    }

    private record Hold(int month, long eventSeq)
    {
    }

    ExpectedMovements(final ExpectedTables tables)
    {
        this.tables = tables;
    }

    static boolean isOpen(final ExpectedRow movement)
    {
        return HELD.equals(movement.get("state"));
    }

    void changed(final BalanceChangedDecoder change)
    {
        final Transfer transfer = new Transfer(change.accountId(), change.transferId());
        switch (change.reason())
        {
            case DEPOSIT -> end(begin(change, "DEPOSIT"), DONE);
            case WITHDRAWAL -> end(begin(change, "WITHDRAWAL"), DONE);
            case WITHDRAWAL_HOLD ->
            {
                begin(change, "WITHDRAWAL").set("state", HELD);
                holds.put(transfer, new Hold(tables.month(), tables.eventSeq()));
                tables.row(Table.WITHDRAWAL_HOLDS, transfer.accountId, transfer.transferId, tables.eventSeq())
                    .set("month", tables.month());
            }
            case WITHDRAWAL_SETTLE -> endHold(change, transfer, DONE);
            case WITHDRAWAL_RELEASE -> endHold(change, transfer, "RELEASED");
            default -> tables.row(Table.TRANSFERS, transfer.accountId, tables.month(), tables.eventSeq())
                .set("asset_id", change.assetId()).set("event_type", MoneyMovementModel.word(change.reason()))
                .set("transfer_id", transfer.transferId).set("amount", change.availableDelta())
                .set("counterparty_user_id", change.counterpartyAccountId())
                .set("note", change.note().isEmpty() ? null : change.note()).set("created_at", tables.timeMs());
        }
    }

    private ExpectedRow begin(final BalanceChangedDecoder change, final String kind)
    {
        final long accountId = change.accountId();
        final long eventSeq = tables.eventSeq();
        final long bucket = tables.fillBucket(Table.MONEY_MOVEMENTS, accountId, eventSeq);
        final ExpectedRow movement = tables.row(Table.MONEY_MOVEMENTS, accountId, bucket, eventSeq)
            .set("event_type", MoneyMovementModel.word(change.reason())).set("transfer_id", change.transferId())
            .set("asset_id", change.assetId()).set("amount", Math.abs(change.availableDelta()))
            .set("created_at", tables.timeMs());
        return tables.row(Table.DEPOSITS_AND_WITHDRAWALS, accountId, tables.month(), eventSeq)
            .set("kind", kind).copy(movement, "asset_id", "amount", "transfer_id", "created_at");
    }

    private void endHold(final BalanceChangedDecoder change, final Transfer transfer, final String state)
    {
        tables.row(Table.WITHDRAWAL_ENDS, transfer.accountId, transfer.transferId, tables.eventSeq())
            .set("event_type", MoneyMovementModel.word(change.reason())).set("created_at", tables.timeMs());
        final Hold hold = holds.remove(transfer);
        if (null != hold)
        {
            end(tables.row(Table.DEPOSITS_AND_WITHDRAWALS, transfer.accountId, hold.month, hold.eventSeq), state);
        }
    }

    private void end(final ExpectedRow movement, final String state)
    {
        movement.set("state", state).set("ended_seq", tables.eventSeq()).set("ended_at", tables.timeMs());
    }
}
