package io.lockstep.client;

import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CommandResultEncoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CommandResultsTest
{
    /** The last column has the cancelled orders, instruments, holds, limit, level and the withdrawal's state. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        MassCancel     | NONE                        | 7 | NULL_VAL | 7 0 0 0 0 null
        UpdateAccount  | NONE                        | 7 | NULL_VAL | 7 0 0 0 0 null
        ResumeTrading  | NONE                        | 7 | NULL_VAL | 0 7 0 0 0 null
        ConfirmHolds   | NONE                        | 7 | NULL_VAL | 0 0 7 0 0 null
        NewOrder       | TOO_MANY_ORDERS_IN_A_DAY    | 7 | NULL_VAL | 0 0 0 7 0 null
        ReplaceQuotes  | TOO_MANY_ORDERS_ON_EXCHANGE | 7 | NULL_VAL | 0 0 0 7 0 null
        ReplaceQuotes  | QUANTITY_NOT_ON_LOT         | 7 | NULL_VAL | 0 0 0 0 7 null
        CancelOrder    | ORDER_ALREADY_CLOSED        | 0 | FILLED   | 0 0 0 0 0 null
        HoldWithdrawal | NONE                        | 0 | NEW      | 0 0 0 0 0 HELD
        HoldWithdrawal | NONE                        | 0 | FILLED   | 0 0 0 0 0 SETTLED
        HoldWithdrawal | NONE                        | 0 | CANCELED | 0 0 0 0 0 RELEASED
        HoldWithdrawal | INSUFFICIENT_BALANCE        | 0 | NULL_VAL | 0 0 0 0 0 null
        """)
    void shouldGiveAFieldOneMeaning(
        final String command, final RejectCode code, final int count, final OrderStatus status, final String expected)
        throws ReflectiveOperationException
    {
        final int templateId = Class.forName(CommandResultDecoder.class.getPackageName() + '.' + command + "Decoder")
            .getField("TEMPLATE_ID").getInt(null);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandResultEncoder.BLOCK_LENGTH]);
        new CommandResultEncoder().wrap(buffer, 0).refTemplateId(templateId).code(code).affectedOrders(count)
            .orderStatus(status);
        final CommandResultDecoder result = new CommandResultDecoder().wrap(buffer, 0, buffer.capacity(), 0);

        assertEquals(expected, CommandResults.cancelledOrderCount(result) + " " +
            CommandResults.resumedInstrumentCount(result) + " " + CommandResults.confirmedHoldCount(result) + " " +
            CommandResults.exceededLimit(result) + " " + CommandResults.rejectedQuoteLevel(result) + " " +
            CommandResults.withdrawalState(result));
    }
}
