package io.lockstep.service;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.StateVisitor;
import io.lockstep.core.book.Order;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Principal;
import org.agrona.collections.LongHashSet;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Cancels in advance every order that a timer or the end of a session would close. A timer or a session's end that
 * stops the node cannot be barred as a command can, so a restore leaves it nothing to do.
 */
final class AheadCanceller
{
    private final List<Principal> leaving = new ArrayList<>();
    private final List<CancelAllAfter> switches = new ArrayList<>();
    private final LongHashSet guardedAccounts = new LongHashSet();
    private final List<OrderReference> orders = new ArrayList<>();
    private final ExchangeStateMachine core;
    private final ConnectedSessions sessions;

    AheadCanceller(final ExchangeStateMachine core, final ConnectedSessions sessions)
    {
        this.core = core;
        this.sessions = sessions;
    }

    void run()
    {
        final List<ConnectedSession> open = new ArrayList<>();
        sessions.forEach(open::add);
        open.stream().map((session) -> sessions.close(session.id())).filter(Objects::nonNull).forEach(leaving::add);
        visit("onCountdown", (arguments) -> onSwitch((long)arguments[0], (int)arguments[1]));
        visit("onOrder", (arguments) -> onOrder((Order)arguments[0]));
        switches.forEach(core::cancelAllAfter);
        orders.forEach(core::cancelOrder);
    }

    /** A visitor has dozens of methods, and only one is needed. */
    private void visit(final String methodName, final Consumer<Object[]> handler)
    {
        core.visit((StateVisitor)Proxy.newProxyInstance(
            StateVisitor.class.getClassLoader(), new Class<?>[]{StateVisitor.class}, (proxy, method, arguments) ->
            {
                if (methodName.equals(method.getName()))
                {
                    handler.accept(arguments);
                }
                return null;
            }));
    }

    private void onSwitch(final long accountId, final int instrumentId)
    {
        final CancelAllAfter disarm = new CancelAllAfter();
        disarm.accountId = accountId;
        disarm.instrumentId = instrumentId;
        switches.add(disarm);
        guardedAccounts.add(accountId);
    }

    private void onOrder(final Order order)
    {
        if (TimeInForce.GTD == order.timeInForce() || order.fields().has(OrderField.SESSION_ID) ||
            guardedAccounts.contains(order.accountId()) ||
            leaving.stream().anyMatch((trader) -> trader.tradesFor(order.accountId())))
        {
            final OrderReference reference = new OrderReference();
            reference.accountId = order.accountId();
            reference.instrumentId = order.instrumentId();
            reference.orderId = order.orderId();
            orders.add(reference);
        }
    }
}
