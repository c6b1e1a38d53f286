package io.lockstep.gateway.cluster;

import io.lockstep.gateway.follow.ModelObserver;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.OrderStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Which of the cluster's replies an observer learns of ahead of the model, which is at event 4. */
class EarlyAcceptanceTest extends AgentFixture
{
    private final List<String> accepted = new ArrayList<>();

    @BeforeEach
    void observe()
    {
        agent.observe(new ModelObserver()
        {
        });
        agent.observe(new ModelObserver()
        {
            @Override
            public void onEarlyAcceptance(
                final OrderInfo order, final long eventSeq, final long accountSeq, final ReferenceData data)
            {
                accepted.add(order.status() + " " + eventSeq + " " + accountSeq);
            }
        });
        agent.doWork();
        ready();
    }

    private void place(final long eventSeq, final ExecType execType, final OrderStatus status)
    {
        submit(ORDER, FOREVER, outcomes::add);
        agent.doWork();
        report(link.lastId, eventSeq, "c1", execType, status, false);
    }

    @Test
    void shouldPassOnATakerAsItWasAccepted()
    {
        place(9, ExecType.NEW, OrderStatus.NEW);
        report(link.lastId, 10, "c1", ExecType.TRADE, OrderStatus.FILLED, false);
        // A counterparty's pending order, which the trade has placed, may have the same client order id.
        report(link.lastId, 11, "c1", ExecType.NEW, OrderStatus.NEW, true);
        assertEquals(List.of("NEW 9 7"), accepted);
    }

    @Test
    void shouldLeaveOutStopsDuplicatesAndWhatTheModelHas()
    {
        place(5, ExecType.NEW, OrderStatus.PENDING_TRIGGER);
        place(5, ExecType.STATUS, OrderStatus.NEW);
        place(4, ExecType.NEW, OrderStatus.NEW);
        assertEquals(List.of(), accepted);
    }

    @Test
    void shouldNotOvertakeAQueryOfTheAccount()
    {
        place(5, ExecType.STATUS, OrderStatus.NEW);
        read(new Caller(Caller.Lane.QUERY, 1001), (model) -> "own", "timed out");
        place(6, ExecType.NEW, OrderStatus.NEW);
        assertEquals(List.of(), accepted);
        script(1);
        assertEquals(List.of("own"), reads);
        read("of another client");
        place(7, ExecType.NEW, OrderStatus.NEW);
        assertEquals(List.of("NEW 7 7"), accepted);
    }
}
