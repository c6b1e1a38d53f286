package io.lockstep.gateway.model;

import io.lockstep.sbe.common.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The model's depth, built from events alone, must equal that of a naive book. {@code -Dlockstep.seed} sets the seed.
 */
@Timeout(60)
class DepthPropertyTest
{
    private static final int COMMANDS = 3_000;

    private final ReadModel model = new ReadModel();
    private final EventScript script = new EventScript(model::apply);

    @Test
    void shouldShowWhatANaiveBookShows()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final RandomMarket market = new RandomMarket(script, new Random(seed));
        script.reference();
        for (int i = 0; i < COMMANDS; i++)
        {
            market.step();
            final String where = "seed " + seed + ", command " + i;
            assertEquals(market.depth(Side.BUY), modelDepth(Side.BUY), where);
            assertEquals(market.depth(Side.SELL), modelDepth(Side.SELL), where);
        }
        market.counts().forEach((name, count) -> assertTrue(count > 10, "seed " + seed + ": " + count + ' ' + name));
    }

    private List<String> modelDepth(final Side side)
    {
        final List<String> levels = new ArrayList<>();
        final BookView book = model.book(EventScript.BTC_USDT);
        book.levels(side, 100, (price, quantity) ->
            levels.add(price + ":" + quantity + " in " + book.orderCount(side, price)));
        return levels;
    }
}
