package io.lockstep.node.standby;

import io.aeron.driver.MediaDriver;
import io.lockstep.clock.SlewedClock;
import io.lockstep.net.MediaDrivers;
import io.lockstep.node.CommandSession;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestStandby;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("system")
@Timeout(120)
class LeaderConnectorTest
{
    /** The driver's clock slews, so it stays behind for hours. */
    @Test
    void shouldReachTheLeaderAfterTheSystemClockHasSteppedForward()
    {
        final SlewedClock behind = SlewedClock.startingAt(System.currentTimeMillis() - TimeUnit.HOURS.toMillis(1));
        try (TestCluster cluster = TestCluster.launch(1);
            MediaDriver driver = MediaDriver.launch(MediaDrivers.context(null).epochClock(behind)))
        {
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            final StandbyConfiguration configuration = StandbyConfiguration.of(TestStandby.properties(cluster));
            try (CommandSession session = LeaderConnector.connect(
                configuration, driver.aeronDirectoryName(), configuration.fenceCredentials(), 0))
            {
                assertEquals(RejectCode.NONE, session.setPayoutFence());
            }
        }
    }
}
