package io.lockstep.node.standby;

import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.ProcessMetrics;
import io.lockstep.metrics.Scrape;
import io.lockstep.metrics.UnsafeDefaultsMetric;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.settings.ChangedDefault;

import java.util.Map;

/** A standby's {@code /metrics}. */
final class StandbyMetrics
{
    /** All metrics of a standby. */
    static final MetricList METRICS = new MetricList();

    private static final Metric STATE = METRICS.gauge("lockstep_standby_state",
        "1 for the current state: SEEDING, FOLLOWING, CUT_OFF, DIVERGED or PROMOTED.", "state");
    private static final Metric LAG_SECONDS = METRICS.gauge("lockstep_standby_lag_seconds",
        "Time since the copy was last known to hold the whole committed log. It is measured four times a second, " +
        "and also grows while no leader answers. Absent after a promotion.");
    private static final Metric LAG_BYTES = METRICS.gauge("lockstep_standby_lag_bytes",
        "Log between the end of the copy and the last known commit position. Absent after a promotion.");
    private static final Metric REPLAY_BYTES = METRICS.gauge("lockstep_standby_replay_bytes",
        "Log after the copy's latest snapshot, which a promotion must replay. Absent after a promotion.");
    private static final Metric OLD_NODES = METRICS.gauge("lockstep_standby_old_site_nodes",
        "After a promotion: nodes of the old site that answer, by whether they are closed as superseded.", "closed");

    static
    {
        METRICS.addAll(UnsafeDefaultsMetric.all()).addAll(IntegrityStatus.metrics()).addAll(ProcessMetrics.all());
    }

    private final ProcessMetrics process;

    StandbyMetrics(final StandbyConfiguration configuration)
    {
        process = new ProcessMetrics(Map.of("data.dir", configuration.dataDir()));
    }

    /** @param leader null if none answers. */
    String text(final StandbyStatus status, final NodeReport leader, final IntegrityStatus integrity)
    {
        final Scrape scrape = integrity.addTo(new Scrape(METRICS));
        for (final StandbyState state : StandbyState.values())
        {
            scrape.add(STATE, state == status.state(), state.name());
        }
        if (StandbyState.PROMOTED == status.state())
        {
            scrape.add(OLD_NODES, status.openNodes(), "false")
                .add(OLD_NODES, status.nodes() - status.openNodes(), "true");
        }
        else
        {
            scrape.add(LAG_SECONDS, status.lagMs() / 1e3)
                .add(LAG_BYTES, status.lagBytes())
                .add(REPLAY_BYTES, status.logPosition() - Math.max(0, status.snapshotPosition()));
        }
        // Report the cluster's actual fence and not the configuration key, which only sets the fence for a new copy.
        UnsafeDefaultsMetric.add(scrape, ChangedDefault.PAYOUT_FENCE,
            StandbyState.FOLLOWING == status.state() && null != leader && !leader.isFenced());
        process.addTo(scrape);
        return scrape.text();
    }
}
