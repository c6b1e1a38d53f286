package io.lockstep.core.reference;

import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The core agrees with the reference model on chains of replacements. They have a workload of their own, so that the
 * streams of {@link OracleTest} stay as they are.
 */
class ChainOracleTest
{
    private static final long SEED = 1;
    private static final int COMMANDS = 4_000;

    @ParameterizedTest(name = "seed " + SEED + ", level {0}")
    @ValueSource(ints = {6, 7, 8})
    void shouldRejectAReplacementThatMisstatesTheChainsFills(final int featureLevel)
    {
        final Coverage coverage = new Coverage();
        final Differential differential = new Differential(coverage, 100, 4, featureLevel);
        final Workload workload = new Workload(SEED, differential.reference());
        WorkloadSetUp.commands(WorkloadIds.of(SEED)).forEach(differential::apply);
        int continuedCount = 0;
        for (int i = 0; i < COMMANDS; i++)
        {
            differential.apply(workload.next());
            final List<ModelOrder> filled = differential.reference().orders.open.values().stream()
                .filter(order -> order.chainFilledQuantity() > 0).toList();
            if (!filled.isEmpty() && workload.chance.oneIn(3))
            {
                final ModelOrder old = workload.chance.of(filled);
                final boolean isOfChain = ModelOrder.isOfChain(old.options);
                continuedCount += differential.apply(replacementOf(old, workload)) && isOfChain ? 1 : 0;
            }
        }
        differential.audit();

        assertTrue(continuedCount > 0);
        assertEquals(featureLevel >= 7, coverage.of("refusal FILLED_QUANTITY_CHANGED") > 0);
    }

    private static Command replacementOf(final ModelOrder old, final Workload workload)
    {
        final long filled = old.chainFilledQuantity();
        final long stated = workload.chance.oneIn(2) ? filled :
            workload.chance.of(List.of(filled - 1, filled + 1, 0L, old.cum * old.instrument.definition.lotSize()));
        final OrderFieldValues options = workload.exchange.limits.featureLevel < 8 ?
            new OrderFieldValues().setShortForm(stated, -1000, 0, 0) :
            new OrderFieldValues().set(OrderField.CHAIN_FILLED_QUANTITY, stated);
        final Command command = workload.replace(old);
        ((ReplaceOrder)command.content()).replacement.options = options;
        return command;
    }
}
