package io.lockstep.deploy.command.audit;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.BridgeOption;
import io.lockstep.deploy.command.BridgeTools;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** The {@code prove-liabilities} command: builds the Merkle sum tree of all customer balances. */
@Command(
    name = "prove-liabilities",
    description = "Build a Merkle sum tree of all balances, in which each customer can verify their own. Publish " +
        "liabilities.json, and keep balances.private.csv secret.")
public final class ProveLiabilitiesCommand extends BaseCommand implements Callable<Integer>
{
    @Mixin
    private BridgeOption bridge;

    @Mixin
    private CheckpointsOption checkpoints;

    @Option(names = "--at-event", paramLabel = "N", description = "Use the balances after this eventSeq. Default: now")
    private Long lastEventSeq;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "liabilities",
        description = "Output directory. Default: ${DEFAULT-VALUE}")
    private Path out;

    @Override
    public Integer call()
    {
        final String configuration = bridge.file().toString();
        final String directory = out.toAbsolutePath().toString();
        return BridgeTools.run(ProveBalanceCommand.TOOL, null == lastEventSeq ?
            checkpoints.before("prove", configuration, directory) :
            checkpoints.before("prove", configuration, directory, "--at-event", lastEventSeq.toString()));
    }
}
