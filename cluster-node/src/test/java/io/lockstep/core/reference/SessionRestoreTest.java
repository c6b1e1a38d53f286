package io.lockstep.core.reference;

import io.lockstep.sbe.order.OrderField;
import org.junit.jupiter.api.Test;

import java.util.function.LongSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A snapshot has no list of the sessions with bound orders, so a restored core must derive it. */
class SessionRestoreTest
{
    private static final long SEED = 1;

    @Test
    void shouldCancelTheOrdersOfASessionThatEndsAfterARestart()
    {
        final Differential differential = new Differential(new Coverage(), 100, 4, 8);
        final Workload workload = new Workload(SEED, differential.reference());
        final LongSupplier boundCount = () -> differential.reference().orders.open.values().stream()
            .filter(order -> order.options.has(OrderField.SESSION_ID)).count();
        WorkloadSetUp.commands(WorkloadIds.of(SEED)).forEach(differential::apply);
        while (boundCount.getAsLong() < 5)
        {
            differential.apply(workload.next());
        }

        differential.apply(workload.command(Command.Kind.RESTART, ""));
        differential.apply(workload.command(Command.Kind.CLOSE_SESSION, Sender.OPERATOR.sessionId()));

        differential.audit();
        assertEquals(0, boundCount.getAsLong(), "seed " + SEED);
    }
}
