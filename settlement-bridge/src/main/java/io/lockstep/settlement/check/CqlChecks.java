package io.lockstep.settlement.check;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.settlement.SettlementConfiguration;
import io.lockstep.settlement.cql.CqlSessions;

/** The CQL half of check-stores. Used for one run. */
final class CqlChecks
{
    private final SettlementConfiguration configuration;
    private final String runId;
    private final CheckReport report;

    CqlChecks(final SettlementConfiguration configuration, final String runId, final CheckReport report)
    {
        this.configuration = configuration;
        this.runId = runId;
        this.report = report;
    }

    void run()
    {
        report.connect("cql connection", () ->
        {
            try (CqlSession session = CqlSessions.open(configuration))
            {
                return session.getMetadata().getNodes().size() + " nodes, run " + runId;
            }
        });
    }
}
