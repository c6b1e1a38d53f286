package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.IdFloor;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import static io.lockstep.sbe.common.ClosureReason.OPERATOR;
import static io.lockstep.sbe.common.ClosureReason.RESTORE;
import static io.lockstep.sbe.common.RejectCode.EXCHANGE_CLOSED;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClosureTest
{
    private static final long FLOOR = 31_000_000_000_000L;

    private final ControlFixture exchange = new ControlFixture();

    private RejectCode order(final long accountId, final Side side, final String id)
    {
        return exchange.send(exchange.service.limit(accountId, side, 5_000_000, 100, id));
    }

    @ParameterizedTest
    @EnumSource(names = {"OPERATOR", "RESTORE", "SUPERSEDED"})
    void shouldRejectOrdersAndPaymentsUntilItIsOpened(final ClosureReason reason)
    {
        assertEquals(NONE, order(1001, Side.SELL, "resting"));
        assertEquals(NONE, exchange.send(exchange.withdraw(5, "paid")));
        assertEquals(NONE, exchange.send(exchange.close(reason, 0)));
        exchange.restart();
        final long available = exchange.available();

        assertEquals(EXCHANGE_CLOSED, order(1002, Side.BUY, "a"));
        assertEquals(EXCHANGE_CLOSED, exchange.send(exchange.withdraw(5, "b")));
        assertEquals(EXCHANGE_CLOSED, exchange.send(exchange.hold(5, "c")));
        assertEquals(EXCHANGE_CLOSED, exchange.send(exchange.transfer(5, "d")));
        assertEquals(NONE, exchange.send(exchange.withdraw(5, "paid")), "the retry of a paid withdrawal");
        assertEquals(NONE, exchange.send(exchange.cancel(1001, "resting")));
        assertEquals(available, exchange.available());

        assertEquals(NONE, exchange.send(exchange.operator, exchange.open()));
        assertEquals(NONE, exchange.send(exchange.withdraw(5, "b")));
        assertEquals(NONE, order(1002, Side.BUY, "e"));
    }

    @Test
    void shouldTakeCorrectionsOnlyFromAnOperatorAfterARestore()
    {
        order(1001, Side.SELL, "resting");
        exchange.send(exchange.hold(7, "held"));
        exchange.send(exchange.rule(0, 0));
        exchange.send(exchange.close(OPERATOR, 0));
        assertEquals(EXCHANGE_CLOSED, exchange.correct(exchange.withdraw(5, "a")));
        assertEquals(RejectCode.UNAUTHORISED, exchange.correct(exchange.cancel(1001, "resting")));

        exchange.restoreAndClaim();
        exchange.service.tick(ExchangeLimits.MAX_REQUEST_TIME_AHEAD_NS);
        assertEquals(EXCHANGE_CLOSED, exchange.send(exchange.attributed("x", "restore:", exchange.withdraw(5, "a"))));
        assertEquals(EXCHANGE_CLOSED, exchange.send(exchange.operator, exchange.withdraw(5, "a")));
        assertEquals(RejectCode.UNAUTHORISED, exchange.send(exchange.operator, exchange.cancel(1001, "resting")));
        assertEquals(EXCHANGE_CLOSED, exchange.send(exchange.complete("held", false)));
        assertEquals(EXCHANGE_CLOSED, exchange.send(exchange.service.createAccount(5003)));

        final long available = exchange.available();
        assertEquals(NONE, exchange.correct(exchange.withdraw(5, "a")));
        assertEquals(NONE, exchange.correct(exchange.adjust(-20, "b")));
        assertEquals(NONE, exchange.correct(exchange.complete("held", false)));
        assertEquals(NONE, exchange.correct(exchange.cancel(1001, "resting")));
        assertEquals(NONE, exchange.correct(exchange.service.createAccount(5003)));
        assertEquals(available - 5 - 20 + 7, exchange.available());
        assertEquals(0, exchange.service.core.openOrderCount());
    }

    @ParameterizedTest
    @CsvSource({
        "OPERATOR, RESTORE, RESTORE", "RESTORE, OPERATOR, RESTORE", "RESTORE, SUPERSEDED, SUPERSEDED",
        "SUPERSEDED, OPERATOR, SUPERSEDED", "SUPERSEDED, RESTORE, RESTORE"})
    void shouldNotWeakenAClosure(final ClosureReason first, final ClosureReason second, final String expected)
    {
        exchange.send(exchange.close(first, 0));
        exchange.send(exchange.close(second, 0));

        assertEquals(expected, exchange.service.core.closure().name());
    }

    @Test
    void shouldGiveOutIdsFromTheFloorOnAndStillFindOlderOrders()
    {
        order(1001, Side.SELL, "old");
        assertEquals(RejectCode.INVALID_REFERENCE_DATA, exchange.send(exchange.close(RESTORE, IdFloor.MAX + 1)));
        assertEquals(RejectCode.INVALID_REFERENCE_DATA, exchange.send(exchange.close(RESTORE, -1)));
        assertEquals(RejectCode.INVALID_ENUM_VALUE, exchange.send(exchange.close(ClosureReason.NONE, 0)));
        exchange.send(exchange.close(RESTORE, 10));
        exchange.send(exchange.close(RESTORE, FLOOR));
        exchange.send(exchange.close(RESTORE, 20));
        exchange.restart();
        exchange.send(exchange.operator, exchange.open());
        order(1002, Side.BUY, "new");

        final TradeDecoder trade = new TradeDecoder().wrap(
            exchange.events(TradeDecoder.TEMPLATE_ID).get(0), MessageHeaderEncoder.ENCODED_LENGTH,
            TradeDecoder.BLOCK_LENGTH, 0);
        assertEquals(
            List.of(FLOOR, FLOOR, 1L), List.of(trade.tradeId(), trade.buyerOrderId(), trade.sellerOrderId()));
        assertEquals(ExchangeLimits.MAX_ID_FLOOR, IdFloor.MAX);
    }

    @Test
    void shouldNotUncrossABookWhileClosed()
    {
        exchange.send(exchange.service.setStatus(InstrumentStatus.PRE_OPEN));
        order(1001, Side.SELL, "a");
        order(1002, Side.BUY, "b");
        exchange.send(exchange.close(OPERATOR, 0));

        assertEquals(EXCHANGE_CLOSED, exchange.send(exchange.service.setStatus(InstrumentStatus.TRADING)));
        exchange.send(exchange.open());
        assertEquals(NONE, exchange.send(exchange.service.setStatus(InstrumentStatus.TRADING)));
        assertEquals(1, exchange.events(TradeDecoder.TEMPLATE_ID).size());
    }

    @Test
    void shouldTriggerAReachedStopOnlyWhenItOpens()
    {
        exchange.send(exchange.service.setStatus(InstrumentStatus.PRE_OPEN));
        final int length = exchange.service.limit(1002, Side.BUY, 5_000_000, 50, "stop");
        exchange.service.newOrder.orderType(io.lockstep.sbe.common.OrderType.STOP_LOSS_LIMIT).stopPrice(5_000_000);
        assertEquals(NONE, exchange.send(length));
        order(1001, Side.SELL, "a");
        order(1001, Side.SELL, "b");
        order(1002, Side.BUY, "c");
        exchange.send(exchange.service.setStatus(InstrumentStatus.HALT));
        exchange.send(exchange.close(OPERATOR, 0));

        assertEquals(NONE, exchange.send(exchange.service.setStatus(InstrumentStatus.TRADING)));
        assertEquals(1, exchange.events(TradeDecoder.TEMPLATE_ID).size());
        exchange.send(exchange.open());
        assertEquals(2, exchange.events(TradeDecoder.TEMPLATE_ID).size());
    }

    @Test
    void shouldNeitherTradeNorPayOutWhileClosedForAnyCommand()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        exchange.service = new ServiceFixture().startEmpty();
        final ServiceFixture service = exchange.service;
        final CommandWire wire = new CommandWire();
        final Set<Integer> whileOpen = new HashSet<>();
        for (final Command command : OracleRun.commands(seed, 6_000, FeatureLevel.LATEST))
        {
            final boolean isClosed = io.lockstep.core.types.ClosureReason.NONE != service.core.closure();
            final int first = service.channel.frames.size();
            final int length = command.sendTo(wire);
            service.logPosition += 64;
            if (length > 0)
            {
                service.ingress.onMessage(
                    service.session, service.logPosition, command.timestampNs(), wire.buffer, 0, length);
            }
            for (int i = first; i < service.channel.frames.size(); i++)
            {
                final int kind = forbiddenKind(new UnsafeBuffer(service.channel.event(i)));
                assertFalse(isClosed && 0 != kind, "seed " + seed + ", event " + kind + " of " + command);
                whileOpen.add(kind);
            }
            if (0 == random.nextInt(isClosed ? 30 : 100))
            {
                final int toggle = isClosed ? exchange.open() : exchange.close(OPERATOR, 0);
                service.buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, service.logPosition);
                service.ingress.onMessage(
                    service.session, service.logPosition, command.timestampNs(), service.buffer, 0, toggle);
            }
        }

        assertTrue(whileOpen.containsAll(Set.of(TradeDecoder.TEMPLATE_ID, BalanceChangedDecoder.TEMPLATE_ID)));
    }

    /** The template of an event that a closed exchange must not emit, otherwise 0. */
    private static int forbiddenKind(final DirectBuffer event)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(event, 0);
        final boolean isForbidden = switch (header.templateId())
        {
            case TradeDecoder.TEMPLATE_ID, OrderAcceptedDecoder.TEMPLATE_ID, OrderReplacedDecoder.TEMPLATE_ID,
                OrderMovedDecoder.TEMPLATE_ID, OrderTriggeredDecoder.TEMPLATE_ID -> true;
            case BalanceChangedDecoder.TEMPLATE_ID ->
                Set.of(BalanceReason.WITHDRAWAL, BalanceReason.WITHDRAWAL_HOLD, BalanceReason.TRANSFER_OUT).contains(
                    new BalanceChangedDecoder().wrap(event, header.encodedLength(), header.blockLength(), 0).reason());
            default -> false;
        };
        return isForbidden ? header.templateId() : 0;
    }
}
