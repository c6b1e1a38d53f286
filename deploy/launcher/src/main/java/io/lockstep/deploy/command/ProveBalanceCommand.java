package io.lockstep.deploy.command;

import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code prove-balance} command: writes one customer's inclusion proof for a proof of liabilities. */
@Command(
    name = "prove-balance",
    mixinStandardHelpOptions = true,
    description = "Write the file with which a customer can check that their balances are in what the exchange says " +
        "that it owes. It tells no other customer's balance.")
public final class ProveBalanceCommand extends SettlementTool
{
    static final String TOOL = "io.lockstep.settlement.liabilities.LiabilityTool";

    @Parameters(paramLabel = "ACCOUNT", description = "Whose balances.")
    private long accountId;

    @Option(names = "--from", paramLabel = "DIR", defaultValue = "liabilities",
        description = "Folder that prove-liabilities has written. Default: ${DEFAULT-VALUE}")
    private Path from;

    @Option(names = "--out", paramLabel = "FILE", description = "The file. Default: balance-ACCOUNT.json")
    private Path out;

    ProveBalanceCommand()
    {
    }

    @Override
    public Integer call()
    {
        final Path file = null == out ? Path.of("balance-" + accountId + ".json") : out;
        return run(TOOL, "balance", from.toAbsolutePath().toString(), Long.toString(accountId),
            file.toAbsolutePath().toString());
    }
}
