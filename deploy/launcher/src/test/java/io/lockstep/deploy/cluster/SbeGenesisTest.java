package io.lockstep.deploy.cluster;

import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class SbeGenesisTest
{
    private static final SetUpDefaults NEW = SetUpDefaults.of(Defaults.V0_8);

    private final FakeSession exchange = new FakeSession();

    private static final class FakeSession implements SbeGenesis.Session
    {
        private final Set<String> events = new LinkedHashSet<>();
        private int interruptedAfter = -1;

        @Override
        public Reply genesis(final long chainId, final int featureLevel)
        {
            return apply("genesis");
        }

        @Override
        public Reply setFillLimit()
        {
            return apply("fills");
        }

        @Override
        public Reply setMessageLimit()
        {
            return apply("messages");
        }

        @Override
        public void close()
        {
            interruptedAfter = -1;
        }

        private Reply apply(final String command)
        {
            final boolean isDuplicate = !events.add(command);
            if (events.size() == interruptedAfter)
            {
                throw new IllegalStateException("interrupted");
            }
            return new Reply(RejectCode.NONE, isDuplicate, events.size(), "", 0, 0, Map.of());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldCompleteAnInterruptedSetUp(final int eventCount)
    {
        exchange.interruptedAfter = eventCount;
        assertThrows(IllegalStateException.class, () -> ensure(NEW));

        ensure(NEW);
        assertEquals(List.of("genesis", "fills", "messages"), List.copyOf(exchange.events));
    }

    @Test
    void shouldGiveNoMessageLimitToAnExchangeThatBeganWithout()
    {
        ensure(SetUpDefaults.IMPLIED);

        assertEquals("", ensure(SetUpDefaults.IMPLIED));
        assertEquals("", ensure(SetUpDefaults.IMPLIED.changedTo(Defaults.V0_8)));
        assertEquals("", ensure(NEW.afterGenesis()));
        assertEquals(List.of("genesis", "fills"), List.copyOf(exchange.events));
    }

    private String ensure(final SetUpDefaults defaults)
    {
        return SbeGenesis.ensure(defaults, 1, Path.of("instance"),
            List.of(Map.of("eventSeq", exchange.events.size(), "featureLevel", FeatureLevel.LATEST)), () -> exchange);
    }
}
