package io.lockstep.settlement.liabilities;

import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.settlement.export.EventReplayer;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * The main class of the proof of liabilities: creates the statement, issues a customer's inclusion proof, or verifies
 * one. Exit codes: 0 on success, 1 when a proof is invalid or cannot be made, 2 for an invalid command line.
 */
public final class LiabilityTool
{
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;
    private static final String USAGE = """
        Usage: LiabilityTool [--checkpoints DIR] prove CONFIG.properties DIR [--at-event N]
                 write the proof of liabilities after event N (default: the latest) into DIR
               LiabilityTool balance DIR ACCOUNT FILE
                 write the account's inclusion proof to FILE
               LiabilityTool verify FILE [--root ROOT]
                 verify an inclusion proof, and that it leads to the published ROOT""";

    private LiabilityTool()
    {
    }

    public static void main(final String[] args)
    {
        int exitCode = EXIT_FAILED;
        try
        {
            exitCode = run(args);
        }
        catch (final ConfigurationException ex)
        {
            System.err.println(ex.getMessage());
            exitCode = EXIT_USAGE;
        }
        catch (final NoSuchFileException ex)
        {
            System.err.println("no such file: " + ex.getFile());
        }
        catch (final Exception ex)
        {
            System.err.println(ex instanceof IllegalArgumentException ? ex.getMessage() : ex.toString());
        }
        System.exit(exitCode);
    }

    static int run(final String... args) throws Exception
    {
        return args.length > 2 && CheckpointFolder.OPTION.equals(args[0]) ?
            run(Path.of(args[1]), Arrays.copyOfRange(args, 2, args.length)) : run(null, args);
    }

    /** @param checkpointDir null for none. */
    private static int run(final Path checkpointDir, final String[] args) throws Exception
    {
        final String command = 0 == args.length ? "" : args[0];
        if ("prove".equals(command) && (3 == args.length || 5 == args.length && "--at-event".equals(args[3])))
        {
            prove(SettlementConfiguration.load(Path.of(args[1])), checkpointDir, Path.of(args[2]),
                3 == args.length ? Long.MAX_VALUE : number("--at-event", args[4]));
            return 0;
        }
        if ("balance".equals(command) && 4 == args.length)
        {
            return balance(Path.of(args[1]), number("ACCOUNT", args[2]), Path.of(args[3]));
        }
        if ("verify".equals(command) && (2 == args.length || 4 == args.length && "--root".equals(args[2])))
        {
            verify(Path.of(args[1]), 2 == args.length ? null : args[3]);
            return 0;
        }
        System.err.println(USAGE);
        return EXIT_USAGE;
    }

    private static long number(final String name, final String text)
    {
        if (!text.matches("[1-9][0-9]{0,17}"))
        {
            throw new ConfigurationException(name + ": must be a whole number from 1, not " + text);
        }
        return Long.parseLong(text);
    }

    private static void prove(
        final SettlementConfiguration configuration, final Path checkpointDir, final Path directory, final long lastSeq)
        throws Exception
    {
        final BalanceTracker book = new BalanceTracker();
        try (EventReplayer history = new EventReplayer(configuration))
        {
            history.read(new BalanceReader(book, lastSeq), checkpointDir);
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

    private static int balance(final Path directory, final long accountId, final Path file) throws IOException
    {
        final BalanceProof proof = LiabilityFiles.read(directory).of(accountId);
        if (proof.assets().isEmpty())
        {
            System.err.println("account " + accountId + " has no balance after event " +
                proof.liabilities().eventSeq());
            return EXIT_FAILED;
        }
        proof.check();
        LiabilityFiles.write(file, proof);
        System.out.println("account " + accountId + " can check " + file + " against root " +
            proof.liabilities().root());
        return 0;
    }

    private static void verify(final Path file, final String root) throws IOException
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
