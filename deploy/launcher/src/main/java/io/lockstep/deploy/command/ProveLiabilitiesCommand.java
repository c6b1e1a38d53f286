package io.lockstep.deploy.command;

import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code prove-liabilities} command: builds the Merkle sum tree of all customer balances. */
@Command(
    name = "prove-liabilities",
    mixinStandardHelpOptions = true,
    description = "Sum up all balances in a tree, so that each customer can check that theirs is in the sum. Publish " +
        "liabilities.json, and keep balances.private.csv to yourself.")
public final class ProveLiabilitiesCommand extends SettlementTool
{
    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--at-event", paramLabel = "N", description = "After this event. Default: now")
    private Long lastEventSeq;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "liabilities",
        description = "Folder of the proof. Default: ${DEFAULT-VALUE}")
    private Path out;

    ProveLiabilitiesCommand()
    {
    }

    @Override
    public Integer call()
    {
        final String configuration = configuration(instanceOption.instance());
        final String directory = out.toAbsolutePath().toString();
        return null == lastEventSeq ? run(ProveBalanceCommand.TOOL, "prove", configuration, directory) :
            run(ProveBalanceCommand.TOOL, "prove", configuration, directory, "--at-event", lastEventSeq.toString());
    }
}
