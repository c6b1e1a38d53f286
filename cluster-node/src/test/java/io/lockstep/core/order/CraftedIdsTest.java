package io.lockstep.core.order;

import io.lockstep.core.book.SampleOrders;
import io.lockstep.core.types.RequestId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.HashSet;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Client order ids that a trader crafts to collide must not slow down the exchange (hash flooding). */
@Timeout(60)
class CraftedIdsTest
{
    private static final long ACCOUNT_ID = 7;
    /** The hash bits that select a closed order's chain. */
    private static final int PLACE = 0x1_FFFF;
    private static final int IDS = 300;

    private static OrderRegistry registry(final long secret)
    {
        final SampleOrders samples = new SampleOrders(1);
        final OrderRegistry registry = new OrderRegistry(samples.ubs, samples.referenceData, samples.memory);
        registry.idSecret(secret);
        return registry;
    }

    @Test
    void shouldNotMeetWhereTheSecretIsAnother()
    {
        final OrderRegistry known = registry(0x1234_5678_9ABC_DEF0L);
        final OrderRegistry attacked = registry(0x0FED_CBA9_8765_4321L);
        final RequestId id = new RequestId();
        final Set<Integer> places = new HashSet<>();
        int made = 0;
        for (long candidate = 0; made < IDS; candidate++)
        {
            id.set(Long.toString(candidate));
            if ((known.idHash(ACCOUNT_ID, id) & PLACE) == 0)
            {
                made++;
                places.add(attacked.idHash(ACCOUNT_ID, id) & PLACE);
            }
        }
        assertTrue(places.size() > IDS * 9 / 10, IDS + " ids in " + places.size() + " places");
    }
}
