package io.lockstep.deploy.command.audit;

import io.lockstep.deploy.command.BridgeTools;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** The {@code verify-balance} command: checks a customer's inclusion proof for a proof of liabilities. */
@Command(
    name = "verify-balance",
    mixinStandardHelpOptions = true,
    description = "Verify an inclusion proof from prove-balance. It needs only the file and the published root, not " +
        "a running exchange.")
public final class VerifyBalanceCommand implements Callable<Integer>
{
    @Parameters(paramLabel = "FILE", description = "The customer's inclusion proof.")
    private Path file;

    @Option(names = "--root", paramLabel = "ROOT",
        description = "The published Merkle root. If omitted, the proof's root is printed for comparison.")
    private String root;

    @Override
    public Integer call()
    {
        final String path = file.toAbsolutePath().toString();
        return null == root ? BridgeTools.run(ProveBalanceCommand.TOOL, "verify", path) :
            BridgeTools.run(ProveBalanceCommand.TOOL, "verify", path, "--root", root);
    }
}
