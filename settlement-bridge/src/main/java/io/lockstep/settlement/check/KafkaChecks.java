package io.lockstep.settlement.check;

import io.lockstep.settlement.kafka.BrokerProbes;
import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.apache.kafka.clients.admin.Admin;

import java.time.Duration;
import java.util.function.Function;

/** Runs the Kafka checks of check-stores, in dependency order. An instance serves one run. */
final class KafkaChecks
{
    private final SettlementConfiguration configuration;
    private final String runId;
    private final CheckReport report;
    private Admin admin;

    KafkaChecks(final SettlementConfiguration configuration, final String runId, final CheckReport report)
    {
        this.configuration = configuration;
        this.runId = runId;
        this.report = report;
    }

    void run()
    {
        run(KafkaClients::admin);
    }

    void run(final Function<SettlementConfiguration, Admin> connector)
    {
        final boolean isConnected = report.connect("kafka connection", () ->
        {
            admin = connector.apply(configuration);
            return admin.describeCluster().nodes().get().size() + " brokers, run " + runId;
        });
        try (BrokerProbes probes = isConnected ? new BrokerProbes(configuration, admin, runId) : null)
        {
            if (isConnected)
            {
                checkAll(probes);
            }
        }
        finally
        {
            if (null != admin)
            {
                admin.close(Duration.ZERO);
            }
        }
    }

    private void checkAll(final BrokerProbes probes)
    {
        report.check("kafka existing topics", probes::existingTopics);
        if (!report.check("kafka scratch rights", probes::scratchRights))
        {
            report.skip("kafka features", "they need scratch topics");
            return;
        }
        if (report.check("kafka topic creation", probes::createTopics))
        {
            checkFeatures(probes);
        }
        else
        {
            report.skip("kafka features", "they need scratch topics");
        }
        report.check("kafka cleanup", probes::removeScratch);
    }

    private void checkFeatures(final BrokerProbes probes)
    {
        report.check("kafka topic settings", probes::topicSettings);
        report.check("kafka broker clocks", probes::brokerClocks);
        if (report.check("kafka writer lease", probes::writerLease))
        {
            report.check("kafka timestamp limit", probes::timestampLimit);
            report.check("kafka write and resume", probes::writeAndResume);
            report.check("kafka compression", probes::compression);
        }
        else
        {
            report.skip("kafka writes", "they need the lease's clock");
        }
        report.check("kafka consumer group", probes::consumerGroup);
    }
}
