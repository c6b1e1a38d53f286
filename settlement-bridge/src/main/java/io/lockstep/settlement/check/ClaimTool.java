package io.lockstep.settlement.check;

import io.lockstep.restore.DurableFiles;
import io.lockstep.settlement.cql.KeyspaceClaim;
import io.lockstep.settlement.kafka.CodecDirSelector;
import io.lockstep.settlement.kafka.TopicClaim;
import io.lockstep.settlement.sink.FailureDiagnoser;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.StoreClaim;
import io.lockstep.settlement.sink.ToolCommandLine;
import org.agrona.CloseHelper;
import org.apache.kafka.common.errors.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/** The main class with which the launcher takes and gives up an instance's {@link StoreClaim}s. */
@Command(name = "ClaimTool", mixinStandardHelpOptions = true,
    description = "Create an exchange's keyspace and topics on servers that others use too, or delete them.")
public final class ClaimTool implements Callable<Integer>
{
    @Option(names = "--cql", description = "Include the CQL store.")
    private boolean hasCql;

    @Option(names = "--kafka", description = "Include Kafka.")
    private boolean hasKafka;

    @Option(names = "--remove", description = "Delete what was created.")
    private boolean isRemoval;

    @Option(names = "--chain-id", required = true, description = "The exchange's chain id.")
    private long chainId;

    @Option(names = "--made", required = true, paramLabel = "FILE", description = "The list of what was created.")
    private Path madeFile;

    @Parameters(paramLabel = ToolCommandLine.CONFIG)
    private SettlementConfiguration configuration;

    private ClaimTool()
    {
    }

    public static void main(final String[] args)
    {
        System.exit(ToolCommandLine.of(new ClaimTool(), ClaimTool::explain).execute(args));
    }

    private static String explain(final Exception failure)
    {
        final Throwable cause = failure instanceof ExecutionException ? failure.getCause() : failure;
        return Objects.requireNonNullElse(FailureDiagnoser.diagnose(cause), Objects.toString(
            cause.getMessage(), cause.toString()) + (cause instanceof TimeoutException ?
            "; no broker answers: check kafka.bootstrap" : ""));
    }

    @Override
    public Integer call() throws Exception
    {
        final Set<String> made = new TreeSet<>(Files.exists(madeFile) ? Files.readAllLines(madeFile) : List.of());
        final List<StoreClaim> claims = new ArrayList<>();
        try
        {
            if (hasCql)
            {
                claims.add(new KeyspaceClaim(configuration, chainId));
            }
            if (hasKafka)
            {
                CodecDirSelector.prepareTool(configuration);
                claims.add(new TopicClaim(configuration, chainId));
            }
            if (isRemoval)
            {
                for (final StoreClaim claim : claims)
                {
                    claim.remove(made).forEach(System.out::println);
                }
            }
            else
            {
                take(claims, made);
            }
            return 0;
        }
        finally
        {
            CloseHelper.quietCloseAll(claims);
        }
    }

    /** Nothing is created in either store unless both are free. */
    private void take(final List<StoreClaim> claims, final Set<String> made) throws Exception
    {
        for (final StoreClaim claim : claims)
        {
            claim.requireUnclaimed(made);
        }
        for (final StoreClaim claim : claims)
        {
            try
            {
                claim.create(made);
            }
            finally
            {
                if (!made.isEmpty())
                {
                    DurableFiles.write(madeFile, String.join("\n", made) + "\n");
                }
            }
        }
    }
}
