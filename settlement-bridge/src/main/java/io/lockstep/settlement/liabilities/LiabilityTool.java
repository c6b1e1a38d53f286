package io.lockstep.settlement.liabilities;

import io.lockstep.settlement.checkpoint.CheckpointOptions;
import io.lockstep.settlement.export.EventReplayer;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.ToolCommandLine;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The main class of the proof of liabilities: creates the statement, issues a customer's inclusion proof, or verifies
 * one. Exit codes: 0 on success, 1 when a proof is invalid or cannot be made, 2 for an invalid command line.
 */
@Command(name = "LiabilityTool", mixinStandardHelpOptions = true, scope = ScopeType.INHERIT)
public final class LiabilityTool
{
    @Mixin
    private CheckpointOptions checkpoints;

    private LiabilityTool()
    {
    }

    public static void main(final String[] args)
    {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine()
    {
        return ToolCommandLine.of(new LiabilityTool(),
            (failure) -> failure instanceof IllegalArgumentException ? failure.getMessage() : failure.toString());
    }

    @Command(name = "prove", description = "Write the proof of liabilities into DIR.")
    void prove(
        @Parameters(paramLabel = ToolCommandLine.CONFIG) final SettlementConfiguration configuration,
        @Parameters(paramLabel = "DIR") final Path directory,
        @Option(names = "--at-event", paramLabel = "N", description = "Default: the latest") final Long atEventSeq)
        throws Exception
    {
        final long lastSeq = null == atEventSeq ? Long.MAX_VALUE : atEventSeq;
        final BalanceTracker book = new BalanceTracker();
        try (EventReplayer history = new EventReplayer(configuration))
        {
            history.read(new BalanceReader(book, lastSeq), checkpoints);
        }
        if (Long.MAX_VALUE != lastSeq && book.eventSeq() < lastSeq)
        {
            throw new IllegalArgumentException(
                "--at-event: the nodes have recorded events up to " + book.eventSeq() + ", not " + lastSeq);
        }
        publish(book, directory);
    }

    static void publish(final BalanceTracker book, final Path directory) throws IOException
    {
        final byte[] secret = new byte[MerkleHasher.LENGTH];
        new SecureRandom().nextBytes(secret);
        final Liabilities liabilities = book.prove(secret).liabilities();
        LiabilityFiles.write(directory, secret, book.balances(), liabilities);
        print(liabilities);
        System.out.println("publish " + directory.resolve(LiabilityFiles.PUBLIC) + " and keep " +
            LiabilityFiles.PRIVATE + " secret");
    }

    private static void print(final Liabilities liabilities)
    {
        System.out.println("root " + liabilities.root());
        System.out.println("after event " + liabilities.eventSeq() + ", log position " + liabilities.logPosition() +
            ", " + Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(liabilities.timeNs())));
    }

    @Command(name = "balance", description = "Write the account's inclusion proof to FILE.")
    int balance(
        @Parameters(paramLabel = "DIR") final Path directory,
        @Parameters(paramLabel = "ACCOUNT") final long accountId,
        @Parameters(paramLabel = "FILE") final Path file) throws IOException
    {
        final BalanceProof proof = LiabilityFiles.read(directory).of(accountId);
        if (proof.assets().isEmpty())
        {
            System.err.println("account " + accountId + " has no balance after event " +
                proof.liabilities().eventSeq());
            return CommandLine.ExitCode.SOFTWARE;
        }
        proof.check();
        LiabilityFiles.write(file, proof);
        System.out.println("account " + accountId + " can check " + file + " against root " +
            proof.liabilities().root());
        return 0;
    }

    @Command(name = "verify", description = "Verify an inclusion proof, and that it leads to the published ROOT.")
    void verify(
        @Parameters(paramLabel = "FILE") final Path file,
        @Option(names = "--root", paramLabel = "ROOT") final String root) throws IOException
    {
        final BalanceProof proof = LiabilityFiles.readProof(file);
        final String own = proof.liabilities().root();
        if (null != root && !own.equalsIgnoreCase(root.strip()))
        {
            throw new IllegalArgumentException("FAIL  the file belongs to root " + own + ", not to " + root);
        }
        for (final String line : proof.check())
        {
            System.out.println("ok    account " + proof.accountId() + " has " + line);
        }
        print(proof.liabilities());
        if (null == root)
        {
            System.out.println("compare this root with the one that the exchange has published");
        }
    }
}
