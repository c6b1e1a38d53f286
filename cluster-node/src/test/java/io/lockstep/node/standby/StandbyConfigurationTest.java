package io.lockstep.node.standby;

import io.lockstep.metrics.testing.Scraped;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.testing.ConfigurationPage;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestStandby;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StandbyConfigurationTest
{
    @Test
    void shouldBeOnThePagesOfAllKeysAndMetrics() throws IOException
    {
        ConfigurationPage.assertShows("standby", StandbyConfiguration.KEYS);
        Scraped.assertOnPage("standby", StandbyMetrics.METRICS);
    }

    @Test
    void shouldNameTheKeyThatIsWrong()
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            for (final String line : List.of(
                "fence.principal=cashier", "fence.principal=nobody", "standby.port=65530", "cluster.members=a:65530"))
            {
                final Properties properties = TestStandby.properties(cluster);
                final String key = line.split("=")[0];
                properties.setProperty(key, line.split("=")[1]);
                final String message =
                    assertThrows(SettingsException.class, () -> StandbyConfiguration.of(properties)).getMessage();
                assertTrue(message.startsWith(key + ":"), message);
            }
        }
    }

    @Test
    void shouldNotPromoteAStandbyWithoutACompleteCopy()
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            final StandbyConfiguration configuration = StandbyConfiguration.of(TestStandby.properties(cluster));

            assertThrows(SettingsException.class, () -> StandbyPromoter.promote(configuration, (line) ->
            {
            }));

            assertFalse(new StandbyFolder(configuration.dataDir()).isPromotionRequested());
        }
    }
}
