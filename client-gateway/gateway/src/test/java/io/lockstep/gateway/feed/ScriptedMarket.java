package io.lockstep.gateway.feed;

import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.reference.Command;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.OpenExchangeEncoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.SteppedExchange;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.function.Consumer;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** A real core with one instrument and funded accounts. Orders are named by their client order ids. */
final class ScriptedMarket
{
    static final long GENESIS_NS = 1_800_000_000_000_000_000L;
    static final Consumer<PlaceOrder> PLAIN = (order) -> order.orderType = OrderType.LIMIT;
    static final Consumer<PlaceOrder> IOC = (order) -> order.timeInForce = TimeInForce.IOC;

    private static final int INSTRUMENT = 1;
    private static final long MOST = 1_000_000_000_000_000L;

    final SteppedExchange exchange = new SteppedExchange(List.of(), FeatureLevel.LATEST);
    long nowNs = GENESIS_NS;

    ScriptedMarket(final long... accountIds)
    {
        send(Command.Kind.GENESIS, accountIds[0]);
        send(Command.Kind.ASSET, new Asset(1, 0, Code16.of("BASE")));
        send(Command.Kind.ASSET, new Asset(2, 2, Code16.of("QUOTE")));
        send(Command.Kind.INSTRUMENT, new InstrumentDefinition(
            INSTRUMENT, Code16.of("PAIR"), 1, 2, 0, 0, 1, 1, 10_000, 1, 1, MOST, 0, MOST, NULL_VALUE, 1_000, 0, 0, 0,
            InstrumentStatus.TRADING));
        for (final long accountId : accountIds)
        {
            send(Command.Kind.ACCOUNT, new Command.NewAccount(accountId, 0));
            deposit(accountId, 1);
            deposit(accountId, 2);
        }
    }

    static Consumer<PlaceOrder> iceberg(final long displayQuantity)
    {
        return (order) -> order.displayQuantity = displayQuantity;
    }

    static Consumer<PlaceOrder> stop(final long stopPrice)
    {
        return (order) ->
        {
            order.orderType = OrderType.STOP_LOSS_LIMIT;
            order.stopPrice = stopPrice;
        };
    }

    static Consumer<PlaceOrder> preventing(final SelfTradePrevention mode)
    {
        return (order) -> order.selfTradePrevention = mode;
    }

    static void close(final SteppedExchange exchange, final ClosureReason reason)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final int length = new CloseExchangeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(exchange.nowNs()).reason(reason).limit();
        exchange.send(buffer, 0, length);
    }

    static void open(final SteppedExchange exchange)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final int length = new OpenExchangeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(exchange.nowNs()).limit();
        exchange.send(buffer, 0, length);
    }

    void place(
        final long accountId,
        final String name,
        final Side side,
        final long quantity,
        final long price,
        final Consumer<PlaceOrder> options)
    {
        final PlaceOrder order = new PlaceOrder();
        order.accountId = accountId;
        order.instrumentId = INSTRUMENT;
        order.clientOrderId.set(name);
        order.side = side;
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.price = price;
        order.quantity = quantity;
        order.quoteQuantity = NULL_VALUE;
        order.stopPrice = NULL_VALUE;
        order.displayQuantity = NULL_VALUE;
        order.expireTimeNs = NULL_VALUE;
        order.requestTimeNs = nowNs;
        options.accept(order);
        send(Command.Kind.PLACE, order);
    }

    void cancel(final long accountId, final String name)
    {
        send(Command.Kind.CANCEL, refer(new OrderReference(), accountId, name));
    }

    void amend(final long accountId, final String name, final long quantity)
    {
        final AmendOrder amend = new AmendOrder();
        refer(amend.target, accountId, name);
        amend.quantity = quantity;
        send(Command.Kind.AMEND, amend);
    }

    void move(final long accountId, final String name, final long price)
    {
        final MoveOrder move = new MoveOrder();
        refer(move.target, accountId, name);
        move.price = price;
        move.requestTimeNs = nowNs;
        send(Command.Kind.MOVE, move);
    }

    void cancelAll(final long accountId)
    {
        final MassCancel cancel = new MassCancel();
        cancel.accountId = accountId;
        cancel.instrumentId = INSTRUMENT;
        send(Command.Kind.MASS_CANCEL, cancel);
    }

    void status(final InstrumentStatus status)
    {
        send(Command.Kind.INSTRUMENT_STATUS, new Command.NewStatus(INSTRUMENT, status));
    }

    void deposit(final long accountId, final int assetId)
    {
        final MoneyCommand deposit = new MoneyCommand();
        deposit.accountId = accountId;
        deposit.assetId = assetId;
        deposit.amount = MOST;
        deposit.requestTimeNs = nowNs;
        deposit.transferId.set("deposit-" + nowNs);
        send(Command.Kind.DEPOSIT, deposit);
    }

    private static OrderReference refer(final OrderReference reference, final long accountId, final String name)
    {
        reference.accountId = accountId;
        reference.instrumentId = INSTRUMENT;
        reference.orderId = NULL_VALUE;
        reference.clientOrderId.set(name);
        return reference;
    }

    private void send(final Command.Kind kind, final Object content)
    {
        exchange.apply(new Command(nowNs, kind, content));
        nowNs += 1_000;
    }
}
