package io.lockstep.service.verdict;

import io.lockstep.core.types.ExchangeLimits;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Stores recent command results (verdicts) for deduplication. They are replicated state, saved in snapshots with the
 * core. There are three logs, so that a flood from one trader evicts neither the gateway's verdicts nor those of money
 * commands.
 */
public final class VerdictStore
{
    /** The number of verdicts that each log holds. */
    static final int CAPACITY = 1 << 19;
    /**
     * How long verdicts are retained. It exceeds the gateway's maximum recvWindow plus its reply timeout, so a verdict
     * outlives every resend of its request.
     */
    public static final long RETENTION_NS = TimeUnit.MINUTES.toNanos(3);

    /** Verdicts of commands that are identified by their own fields. */
    public final VerdictLog commands;
    /** Verdicts of commands that have an idempotency key. */
    public final VerdictLog requests;
    /**
     * Verdicts of rejected money commands. They are retained for as long as the core retains applied money commands.
     */
    public final VerdictLog moneyRejects;
    /** Detects a replayed message, which is dropped and has no verdict. */
    public final ProofCounters proofCounters = new ProofCounters();
    /** The commands whose verdict is a reject before they reach the core. */
    public final CommandBars bars = new CommandBars();
    /** Decides which commands of an SBE key are rejected before they reach the core. */
    public final MessageBudgets budgets = new MessageBudgets();

    public VerdictStore()
    {
        this(CAPACITY);
    }

    public VerdictStore(final int capacity)
    {
        commands = new VerdictLog(capacity, RETENTION_NS);
        requests = new VerdictLog(capacity, RETENTION_NS);
        moneyRejects = new VerdictLog(capacity, ExchangeLimits.TRANSFER_MEMORY_NS);
    }

    /** Returns the logs in snapshot order. */
    public List<VerdictLog> logs()
    {
        return List.of(commands, requests, moneyRejects);
    }
}
