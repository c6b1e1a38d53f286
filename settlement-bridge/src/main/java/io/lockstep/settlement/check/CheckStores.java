package io.lockstep.settlement.check;

import io.lockstep.settlement.kafka.CodecDirSelector;
import io.lockstep.settlement.sink.ConfigurationLoader;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** The main class of check-stores, which tests an operator's Kafka and CQL servers for the features Lockstep needs. */
public final class CheckStores
{
    private static final String LOG_CONFIGURATION = "logback.configurationFile";
    private static final String ONLY = "--only";
    private static final List<String> STORES = List.of("cql", "kafka");

    private CheckStores()
    {
    }

    public static void main(final String[] args)
    {
        if (null == System.getProperty(LOG_CONFIGURATION))
        {
            System.setProperty(LOG_CONFIGURATION, "logback-verify.xml");
        }
        final boolean hasOnly = args.length > 1 && ONLY.equals(args[0]);
        if (hasOnly && !STORES.contains(args[1]))
        {
            System.err.println(ONLY + ": must be one of " + STORES + ", not " + args[1]);
            System.exit(CheckReport.EXIT_NOT_CHECKED);
        }
        final SettlementConfiguration configuration = ConfigurationLoader.load(
            "CheckStores [--only cql|kafka]",
            "Tries every store feature that the bridge and the gateway rely on, in scratch tables and topics.\n" +
            "Exits 1 when a check fails, and 2 when a store cannot be reached.",
            Arrays.copyOfRange(args, hasOnly ? 2 : 0, args.length));
        final List<String> stores = hasOnly ? List.of(args[1]) : STORES;
        final CheckReport report = new CheckReport(System.out::println);
        // Names the scratch tables and topics, so that concurrent runs do not collide.
        final String runId = UUID.randomUUID().toString().substring(0, 8);
        if (stores.contains("cql"))
        {
            new CqlChecks(configuration, runId, report).run();
        }
        if (stores.contains("kafka"))
        {
            CodecDirSelector.prepareTool(configuration);
            new KafkaChecks(configuration, runId, report).run();
        }
        System.exit(report.finish());
    }
}
