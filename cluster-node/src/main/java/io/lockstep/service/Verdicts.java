package io.lockstep.service;

import io.lockstep.core.types.ExchangeLimits;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The remembered verdicts. They are replicated state, saved in snapshots beside the core. There are three logs, so
 * that a trader's flood evicts neither the gateway's verdicts nor those on money.
 */
final class Verdicts
{
    /** Verdicts are remembered from this feature level on. */
    static final int FEATURE_LEVEL = CommandKind.LEVEL_5;
    /** Verdicts in each log. */
    static final int CAPACITY = 1 << 19;
    /** Longer than the gateway's longest recvWindow and reply timeout together. */
    static final long RETENTION_NS = TimeUnit.MINUTES.toNanos(3);

    /** Of commands that are identified by their own fields. */
    final VerdictLog commands;
    /** Of commands that come with an idempotency key. */
    final VerdictLog requests;
    /** Of rejected money commands. The core remembers the applied ones for as long. */
    final VerdictLog moneyRejects;

    Verdicts()
    {
        this(CAPACITY);
    }

    Verdicts(final int capacity)
    {
        commands = new VerdictLog(capacity, RETENTION_NS);
        requests = new VerdictLog(capacity, RETENTION_NS);
        moneyRejects = new VerdictLog(capacity, ExchangeLimits.TRANSFER_MEMORY_NS);
    }

    /** In the order of the snapshot. */
    List<VerdictLog> logs()
    {
        return List.of(commands, requests, moneyRejects);
    }
}
