package io.lockstep.deploy.command.audit;

import io.lockstep.deploy.command.BridgeTools;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** The {@code prove-balance} command: writes one customer's inclusion proof for a proof of liabilities. */
@Command(
    name = "prove-balance",
    mixinStandardHelpOptions = true,
    description = "Write a customer's inclusion proof, which shows that their balances are part of the published " +
        "liabilities. It reveals no other customer's balance.")
public final class ProveBalanceCommand implements Callable<Integer>
{
    static final String TOOL = "io.lockstep.settlement.liabilities.LiabilityTool";

    @Parameters(paramLabel = "ACCOUNT", description = "The customer's account id.")
    private long accountId;

    @Option(names = "--from", paramLabel = "DIR", defaultValue = "liabilities",
        description = "Output directory of prove-liabilities. Default: ${DEFAULT-VALUE}")
    private Path from;

    @Option(names = "--out", paramLabel = "FILE", description = "Output file. Default: balance-ACCOUNT.json")
    private Path out;

    @Override
    public Integer call()
    {
        final Path file = null == out ? Path.of("balance-" + accountId + ".json") : out;
        return BridgeTools.run(TOOL, "balance", from.toAbsolutePath().toString(), Long.toString(accountId),
            file.toAbsolutePath().toString());
    }
}
