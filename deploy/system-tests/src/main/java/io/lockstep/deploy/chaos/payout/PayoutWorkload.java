package io.lockstep.deploy.chaos.payout;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.RecoveryMonitor;
import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** In each round one account asks for more payouts than it can afford, before, during and after a disaster. */
public final class PayoutWorkload implements Workload
{
    private static final long DEPOSIT = 1_000;
    private static final long FIRST_ACCOUNT_ID = 5_000_000;
    private static final long RESEND_MS = 500;
    /** Just within the minute that the exchange accepts. */
    private static final long CLOCK_LEAD_MS = 59_500;
    private static final int MAX_IN_FLIGHT_MS = 40;

    private final PayoutLedger ledger = new PayoutLedger();
    private final List<Withdrawal> withdrawals = new CopyOnWriteArrayList<>();
    private final List<String> summary = new ArrayList<>();
    private final SiteOperator sites;
    private final Progress progress;
    private final boolean measuresLatency;
    private PaymentSimulator payer;
    private Random random;
    private long accountId;
    private long clockLeadMs;
    private boolean awaitsPayouts;

    public PayoutWorkload(final SiteOperator sites, final Progress progress, final boolean measuresLatency)
    {
        this.sites = sites;
        this.progress = progress;
        this.measuresLatency = measuresLatency;
    }

    @Override
    public void start(final int round, final long seed)
    {
        random = new Random(seed);
        accountId = FIRST_ACCOUNT_ID + round;
        clockLeadMs = clockLeadMs(round);
        // A clock that is ahead does not have to wait for the payout floor.
        awaitsPayouts = 0 == clockLeadMs || 0 == clockLeadMs(round + 1);
        final Instance site = sites.current();
        if (0 == round)
        {
            new Markets(0).create(new Endpoints(
                site, site.settings().ports(), site, site.settings().chainId(), List.of(), null, "", ""));
            if (measuresLatency && sites.hasEpochs())
            {
                summary.addAll(FenceLatencyMeter.measure(site));
            }
        }
        try (BlockingClient admin = ClusterClients.connect(site, "admin"))
        {
            admin.send((commands) -> commands.createAccount(accountId, 0));
        }
        payer = new PaymentSimulator(site, ledger);
        withdrawals.clear();
        ledger.onDeposit(accountId, DEPOSIT);
        deposit("first");
        ask(40);
        ask(41);
        awaitVerdicts();
        if (!withdrawals.stream().allMatch(ledger::isPaid))
        {
            throw new CommandFailure("a healthy site has rejected one of " + withdrawals);
        }
    }

    /** A clock that is ahead is the harder case, so most rounds have one. */
    private static long clockLeadMs(final int round)
    {
        return 3 == round % 4 ? 0 : CLOCK_LEAD_MS;
    }

    /** Asks for the amount on every route. */
    private void ask(final long amount)
    {
        Stream.of(Withdrawal.Route.values()).filter((route) -> Withdrawal.Route.KAFKA != route || sites.hasStores())
            .forEach((route) -> withdrawals.add(new Withdrawal(
            accountId + "-" + withdrawals.size(), accountId, amount, route, nowMs())));
        Collections.shuffle(withdrawals, random);
    }

    /** The payment system's clock. */
    private long nowMs()
    {
        return System.currentTimeMillis() + clockLeadMs;
    }

    private void deposit(final String id)
    {
        Await.require(Await.TIMEOUT_MS, () -> payer.deposit(accountId, DEPOSIT, id), () -> "no deposit is accepted");
    }

    /**
     * Runs the whole disaster. A deposit makes some rejected withdrawals affordable, so the exchange would pay a copy
     * if it wrongly evaluated it again.
     */
    @Override
    public void onFault(final ChaosFault disaster)
    {
        // The standby may die between its fsync and its acknowledgement.
        ask(1 + random.nextInt(9));
        final CompletableFuture<Void> inFlight = CompletableFuture.runAsync(() -> payer.send(withdrawals));
        RecoveryMonitor.pause(random.nextInt(MAX_IN_FLIGHT_MS));
        sites.beginLoss(disaster);
        inFlight.join();
        ask(50 + random.nextInt(100));
        ask(DEPOSIT);
        payer.send(withdrawals);
        ledger.onDeposit(accountId, DEPOSIT);
        deposit("second");
        ask(10 + random.nextInt(50));

        final PaymentSimulator old = payer;
        final CompletableFuture<Void> recovery =
            CompletableFuture.runAsync(() -> sites.recover(disaster, awaitsPayouts));
        while (!recovery.isDone())
        {
            old.send(withdrawals.stream().filter((it) -> Withdrawal.Route.KAFKA != it.route())
                .filter((it) -> 0 == random.nextInt(4)).toList());
            RecoveryMonitor.pause(RESEND_MS);
        }
        recovery.join();

        final boolean isPartition = ChaosFault.SITES_PARTITIONED == disaster;
        payer = ChaosFault.SITE_RESTORED == disaster ? old : new PaymentSimulator(sites.current(), ledger);
        deposit("second");
        payer.send(withdrawals);
        ask(200 + random.nextInt(600));
        for (int i = 0; i < 2; i++)
        {
            old.send(isPartition ? withdrawals : List.of());
            payer.send(withdrawals);
            withdrawals.replaceAll(
                (it) -> ledger.isRejected(it) && !ledger.isPaid(it) && random.nextBoolean() ? it.retry(nowMs()) : it);
        }
        sites.endOldSite();
    }

    /** Staff reconcile as the manual says. Then each withdrawal must have a verdict, and the books must be right. */
    @Override
    public boolean check(final boolean isLast)
    {
        if (ledger.findings().isEmpty())
        {
            payer.reconcile(withdrawals);
            settlePaidHolds();
            if (sites.hasEpochs())
            {
                sites.run("admin confirm-holds --reason reconciled");
            }
            awaitVerdicts();
            settlePaidHolds();
        }
        ledger.findings().forEach((finding) -> progress.say("  FAULT: " + finding));
        try (BlockingClient admin = ClusterClients.connect(sites.current(), "admin"))
        {
            final Reply.Balance books =
                admin.send((commands) -> commands.queryBalances(accountId)).balances().get(Markets.QUOTE);
            progress.say(ledger + "; the account is owed " + ledger.balance(accountId) + ", and has " + books);
            return ledger.findings().isEmpty() && ledger.balance(accountId) == books.available() && 0 == books.held();
        }
    }

    private void settlePaidHolds()
    {
        withdrawals.stream().filter((it) -> Withdrawal.Route.HOLD == it.route() && ledger.isPaid(it))
            .forEach((it) -> Await.require(Await.TIMEOUT_MS, () -> payer.settle(it), () -> "cannot settle " + it));
    }

    private void awaitVerdicts()
    {
        Await.require(Await.TIMEOUT_MS, () ->
        {
            payer.send(withdrawals);
            return undecided().isEmpty();
        }, () -> "neither paid nor rejected: " + undecided());
    }

    private List<Withdrawal> undecided()
    {
        return withdrawals.stream().filter((it) -> !ledger.isPaid(it) && !ledger.isRejected(it)).toList();
    }

    @Override
    public Map<String, ResponseMeter> meters()
    {
        return Map.of();
    }

    @Override
    public List<String> summary()
    {
        return Stream.concat(summary.stream(), Stream.of(ledger.toString())).toList();
    }

    @Override
    public void close()
    {
        sites.close();
    }
}
