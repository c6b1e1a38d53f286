package io.lockstep.deploy.command;

import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code verify-balance} command: checks a customer's inclusion proof for a proof of liabilities. */
@Command(
    name = "verify-balance",
    mixinStandardHelpOptions = true,
    description = "Check a file of prove-balance. It needs no exchange, only the file and the root that the exchange " +
        "has published.")
public final class VerifyBalanceCommand extends SettlementTool
{
    @Parameters(paramLabel = "FILE", description = "That the exchange gave the customer.")
    private Path file;

    @Option(names = "--root", paramLabel = "ROOT",
        description = "That the exchange has published. Without it the file's own root is printed, to be compared.")
    private String root;

    VerifyBalanceCommand()
    {
    }

    @Override
    public Integer call()
    {
        final String path = file.toAbsolutePath().toString();
        return null == root ? run(ProveBalanceCommand.TOOL, "verify", path) :
            run(ProveBalanceCommand.TOOL, "verify", path, "--root", root);
    }
}
