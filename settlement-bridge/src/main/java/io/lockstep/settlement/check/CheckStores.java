package io.lockstep.settlement.check;

import io.lockstep.settlement.kafka.CodecDirSelector;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.ToolCommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.UUID;
import java.util.concurrent.Callable;

/** The main class of check-stores, which tests an operator's Kafka and CQL servers for the features Lockstep needs. */
@Command(name = "CheckStores", mixinStandardHelpOptions = true,
    description = "Try every store feature that the bridge and the gateway rely on, in scratch tables and topics. " +
        "Exit code 1 when a check fails, and 2 when a store cannot be reached.")
public final class CheckStores implements Callable<Integer>
{
    private enum Store
    {
        CQL, KAFKA
    }

    @Option(names = "--only", paramLabel = "cql|kafka", description = "Check one store.")
    private Store only;

    @Parameters(paramLabel = ToolCommandLine.CONFIG)
    private SettlementConfiguration configuration;

    private CheckStores()
    {
    }

    public static void main(final String[] args)
    {
        System.exit(ToolCommandLine.of(new CheckStores(), Exception::toString)
            .setCaseInsensitiveEnumValuesAllowed(true).execute(args));
    }

    @Override
    public Integer call()
    {
        final CheckReport report = new CheckReport(System.out::println);
        // Names the scratch tables and topics, so that concurrent runs do not collide.
        final String runId = UUID.randomUUID().toString().substring(0, 8);
        if (Store.KAFKA != only)
        {
            new CqlChecks(configuration, runId, report).run();
        }
        if (Store.CQL != only)
        {
            CodecDirSelector.prepareTool(configuration);
            new KafkaChecks(configuration, runId, report).run();
        }
        return report.finish();
    }
}
