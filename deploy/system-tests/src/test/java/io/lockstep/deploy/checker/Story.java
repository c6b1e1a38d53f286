package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A history and its events, written step by step. Every step is later than the one before. */
final class Story
{
    static final long ACCOUNT = 7;
    static final int MARKET = 1;

    final EventLedger ledger = new EventLedger();
    private final List<Attempt> attempts = new ArrayList<>();
    private final List<StreamRecording> streams = new ArrayList<>();
    int gateway = 1;
    private long nowNs;
    private long eventSeq;
    private long requestId;

    static Action.Place buy(final String id, final long price, final long quantity)
    {
        return new Action.Place(ACCOUNT, MARKET, OrderTerms.limit(id, Side.BUY, price, quantity), "");
    }

    static Action.Money money(final BalanceReason reason, final String id)
    {
        return new Action.Money(ACCOUNT, reason, Markets.QUOTE, 100, id, 0);
    }

    static ActionResult success(final boolean isDuplicate, final OrderSnapshot... orders)
    {
        return new ActionResult(
            ActionResult.Outcome.SUCCESS, "", isDuplicate, 0 == orders.length ? 0 : orders[0].orderId(), 0, 0,
            orders.length, List.of(orders), null, List.of());
    }

    static ActionResult paid(final boolean isDuplicate, final String status, final Balance balance)
    {
        return new ActionResult(
            ActionResult.Outcome.SUCCESS, status, isDuplicate, 0, 0, 0, 0, List.of(), null, List.of(balance));
    }

    Request request(final RequestKind kind, final Action... actions)
    {
        return request(Protocol.HTTP, kind, false, 0, actions);
    }

    Request request(
        final Protocol protocol, final RequestKind kind, final boolean hasBinanceRule, final long orderId,
        final Action... actions)
    {
        return new Request(
            ++requestId, protocol, kind, hasBinanceRule, 0, List.of(actions), new Request.Target(orderId, ""));
    }

    /** Send a copy of the request, and get an answer. */
    void answer(final Request request, final ActionResult... verdicts)
    {
        attempts.add(new Attempt(
            request, ++nowNs, ++nowNs, List.of(verdicts), request.protocol().isGateway() ? gateway : 0));
    }

    /** Record a command with one event for each step. Its time is its first sequence number. */
    void command(final Runnable... events)
    {
        final long timeMs = eventSeq + 1;
        for (final Runnable event : events)
        {
            ledger.begin(++eventSeq, timeMs);
            event.run();
        }
        ledger.endCommand();
    }

    Runnable placed(final long orderId, final Action.Place place)
    {
        return () -> ledger.onPlaced(new RecordedOrder(orderId, ACCOUNT, MARKET, place.terms()), OrderStatus.NEW, 0);
    }

    Runnable cancelled(final long orderId, final CloseReason reason)
    {
        return () -> ledger.onClosed(orderId, OrderStatus.CANCELED, reason);
    }

    Runnable moved(final Action.Money money, final long delta, final Balance balance)
    {
        return () ->
        {
            ledger.onMoney(money, delta);
            ledger.onBalance(ACCOUNT, balance);
        };
    }

    /** @return the order as the events have left it so far. */
    OrderSnapshot facts(final long orderId)
    {
        return ledger.order(orderId).facts();
    }

    /** Place an order with a true answer. */
    Request place(final long orderId, final Action.Place place)
    {
        final Request request = request(RequestKind.LIMIT, place);
        command(placed(orderId, place));
        answer(request, success(false, facts(orderId)));
        return request;
    }

    StreamRecording subscribe()
    {
        return subscribe(false);
    }

    StreamRecording subscribe(final boolean isFix)
    {
        final StreamRecording stream = new StreamRecording(ACCOUNT, isFix);
        stream.subscribedNs = ++nowNs;
        stream.isUnbroken = true;
        streams.add(stream);
        return stream;
    }

    void assertFindings(final Violation.Rule... expected)
    {
        final List<Violation> findings = HistoryChecker.findings(attempts, streams, ledger);
        assertEquals(List.of(expected), findings.stream().map(Violation::rule).toList(), findings::toString);
    }
}
