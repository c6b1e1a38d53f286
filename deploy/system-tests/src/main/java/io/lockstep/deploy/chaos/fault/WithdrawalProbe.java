package io.lockstep.deploy.chaos.fault;

import io.lockstep.client.ExchangeClient;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.process.Await;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;

/**
 * Withdraws an account's whole balance before a fault, and again under a new id after it. An exchange that has lost
 * the first withdrawal pays the second. Not thread-safe.
 */
final class WithdrawalProbe
{
    /** The workload's accounts are far below. */
    private static final long FIRST_ACCOUNT_ID = 900_000;
    private static final long AMOUNT = 100;
    private static final String PRINCIPAL = "admin";

    private final Topology topology;
    private final DamageTotals totals;
    private final long accountId;
    private long paidEventSeq;
    private int repeatCount;

    /** Each fault has an account of its own. */
    WithdrawalProbe(final Topology topology, final DamageTotals totals)
    {
        this.topology = topology;
        this.totals = totals;
        accountId = FIRST_ACCOUNT_ID + totals.faultCount;
    }

    /** The transfer id of the first withdrawal. */
    String transferId()
    {
        return "paid-" + accountId;
    }

    /** @param beforeWithdrawal runs after the deposit, to keep a node from learning of the withdrawal. */
    void pay(final Runnable beforeWithdrawal)
    {
        try (BlockingClient client = topology.endpoints().connect(PRINCIPAL))
        {
            verdict(client, (exchange) -> exchange.createAccount(accountId, 0)).requireApplied("account " + accountId);
            verdict(client, (exchange) -> exchange.deposit(accountId, Markets.QUOTE, AMOUNT, "funds-" + accountId))
                .requireApplied("the deposit to account " + accountId);
            beforeWithdrawal.run();
            paidEventSeq = withdraw(client, transferId()).requireApplied(transferId()).eventSeq();
        }
    }

    /** The exchange must have a leader. */
    void requirePaidOnce()
    {
        final Reply reply;
        try (BlockingClient client = topology.endpoints().connect(PRINCIPAL))
        {
            reply = withdraw(client, "again-" + accountId + "-" + ++repeatCount);
        }
        if (reply.applied())
        {
            totals.paidTwiceCount++;
            throw new ViolationException("paid twice: account " + accountId + " withdrew its balance of " + AMOUNT +
                " at eventSeq " + paidEventSeq + ", and again at eventSeq " + reply.eventSeq());
        }
        if (RejectCode.INSUFFICIENT_BALANCE != reply.rejectCode())
        {
            throw new ViolationException("the second withdrawal of account " + accountId + " got " + reply.code() +
                ", expected " + RejectCode.INSUFFICIENT_BALANCE);
        }
    }

    private Reply withdraw(final BlockingClient client, final String transferId)
    {
        return verdict(client, (exchange) -> exchange.withdraw(accountId, Markets.QUOTE, AMOUNT, transferId));
    }

    /** Each command is idempotent, so an unknown outcome is resent. */
    private Reply verdict(final BlockingClient client, final ToLongFunction<ExchangeClient> command)
    {
        final AtomicReference<Reply> reply = new AtomicReference<>();
        Await.require(NodeController.TIMEOUT_MS,
            () -> null != reply.updateAndGet((last) -> client.send(command)).rejectCode(),
            () -> "no verdict on a command of account " + accountId);
        return reply.get();
    }
}
