package io.lockstep.deploy.checker;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.Json;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.NodeStatus;
import io.lockstep.deploy.parts.SinkControlClient;
import io.lockstep.deploy.parts.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Runs {@code chaos clients}: drives concurrent clients and injects faults on a dedicated exchange, then has the {@link
 * Judge} check the clients' history against the events.
 */
public final class ClientChaosScenario
{
    private static final int REQUESTS = 50_000;
    private static final int SHORT_REQUESTS = 8_000;
    /** Even the shortest pause is long enough for {@code ExchangeClient} to resend a command. */
    private static final int MIN_PAUSE_MS = 1_600;
    private static final int MAX_SHORT_PAUSE_MS = 2_500;
    private static final int MAX_PAUSE_MS = 10_000;
    private static final int FINDINGS_SHOWN_BY_RULE = 3;
    /**
     * C1 only. The gateway is killed about once a minute and the bridge is nearly idle, so C2 would cost more than it
     * saves.
     */
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";
    private static final long STALL_TIMEOUT_MS = 120_000;

    private final Instance instance;
    private final LocalExchange exchange;
    private final Progress progress;
    private final boolean isShort;
    private final FaultInjector faults;
    private final EventReader events;
    private final HttpClient webSockets = HttpClient.newBuilder().executor(Runnable::run).build();

    /**
     * @param instance must be set up, and must never have run.
     * @param progress receives progress lines and findings.
     * @param isShort true to inject each fault once and send fewer requests.
     */
    public ClientChaosScenario(
        final Instance instance, final LocalExchange exchange, final Progress progress, final boolean isShort)
    {
        this.instance = instance;
        this.exchange = exchange;
        this.progress = progress;
        this.isShort = isShort;
        this.faults = new FaultInjector(instance, exchange, progress);
        this.events = new EventReader(instance);
    }

    /**
     * Runs consecutive seeds. A seed determines the requests and the faults.
     *
     * @return true if every seed covered all kinds of requests and faults, and had no finding.
     */
    public boolean run(final long firstSeed, final int seeds)
    {
        start();
        final RunCounters total = new RunCounters();
        final List<Long> failed = new ArrayList<>();
        for (int round = 0; round < seeds; round++)
        {
            if (!runSeed(firstSeed + round, new Markets(round), total))
            {
                failed.add(firstSeed + round);
            }
        }
        total.details().forEach(progress::say);
        progress.say("seeds " + seeds + ", " + total.summary());
        failed.forEach((seed) -> progress.say("FAILED; again with: " + (isShort ? "--short " : "") + "--seed " + seed));
        return failed.isEmpty();
    }

    /**
     * Starts the exchange without a CQL store. The bridge only serves {@code balance.operations}, so its sinks are
     * paused.
     */
    private void start()
    {
        exchange.writeSettings(Instance.NODE, "idle=park\nleader.timeout.ms=" + FaultInjector.LEADER_TIMEOUT_MS);
        // A long queue timeout keeps a busy machine from shedding most orders. No JIT warm-up, so that restarts are
        // quick.
        exchange.writeSettings(Instance.GATEWAY,
            "idle=park\ncluster.max.wait.ms=2000\nhttp.rehearsal.orders=0\ncql.contact=");
        exchange.startGatewayWith(QUICK_COMPILER);
        instance.setFix(true);
        exchange.setGatewayCount(2);
        exchange.setFeed(true);
        exchange.start(Instance.KAFKA);
        exchange.up(instance.processNames().stream().filter((name) -> name.startsWith(Instance.NODE) ||
            Instance.gatewayNumber(name) > 0 || Instance.FEEDS.contains(name)).collect(Collectors.toSet()));
        final SinkControlClient sinks = new SinkControlClient(instance);
        sinks.give("cql", "pause", "chaos clients");
        exchange.startBridge(QUICK_COMPILER);
        final int port = instance.settings().ports().bridge();
        if (!Await.until(Await.TIMEOUT_MS, () -> "RUNNING".equals(
            Json.asObject(Json.object(StatusPageClient.get(port, "/status")).get("operations")).get("state"))))
        {
            throw new CommandFailure("the bridge is not consuming balance.operations; see " +
                "" + instance.log(Instance.BRIDGE));
        }
        sinks.give("kafka", "pause", "chaos clients");
    }

    private boolean runSeed(final long seed, final Markets markets, final RunCounters total)
    {
        progress.say("seed " + seed);
        final Random random = new Random(seed);
        final Path file = instance.log("history-" + seed);
        final List<String> failures = new ArrayList<>();
        markets.create(instance);
        try (ClientHistory history = new ClientHistory(file);
            LossyFeedReader reliable = new LossyFeedReader(instance, true, history, seed);
            LossyFeedReader unreliable = new LossyFeedReader(instance, false, history, seed))
        {
            reliable.start();
            unreliable.start();
            final List<Finding> ofKeys;
            try (ClientPool clients = new ClientPool(instance, webSockets, markets, history, random);
                KeyRevoker revoker = new KeyRevoker(instance, markets.accountId(0), history))
            {
                clients.start();
                revoker.start();
                trade(clients, history, random);
                ofKeys = revoker.finish();
                clients.finish();
            }
            final RunCounters tally = history.tally();
            history.streams().forEach((stream) -> tally.add(RunCounters.Note.STREAM_MESSAGES,
                stream.reports.size() + stream.positions.size() + stream.updates.size() + stream.lists.size()));
            final boolean isTrue = judge(history, ofKeys, List.of(reliable, unreliable));
            history.failures().stream().limit(FINDINGS_SHOWN_BY_RULE).forEach(failures::add);
            tally.missing().forEach((what) -> failures.add("never happened: " + what));
            failures.forEach(progress::say);
            progress.say("seed " + seed + ": " + tally.summary());
            total.add(tally);
            if (!isTrue || !failures.isEmpty())
            {
                progress.say("history of all requests, responses, stream messages and findings: " + file);
                return false;
            }
        }
        DirectoryTree.delete(file);
        return true;
    }

    private void trade(final ClientPool clients, final ClientHistory history, final Random random)
    {
        final List<Fault> plan = new ArrayList<>(List.of(Fault.values()));
        if (!isShort)
        {
            plan.addAll(List.of(Fault.FOLLOWERS_PAUSED, Fault.LEADER_PAUSED));
            plan.addAll(Collections.nCopies(3, Fault.CONNECTIONS_CUT));
        }
        Collections.shuffle(plan, random);
        // In a long run, one pause may exceed the timeouts of the clients and the gateway.
        final int longPause = isShort ? -1 : plan.indexOf(Fault.FOLLOWERS_PAUSED);
        final int requests = isShort ? SHORT_REQUESTS : REQUESTS;
        final RunCounters tally = history.tally();
        for (int i = 0; i < plan.size(); i++)
        {
            final int longestMs = i == longPause ? MAX_PAUSE_MS : MAX_SHORT_PAUSE_MS;
            final int pauseMs = MIN_PAUSE_MS + random.nextInt(longestMs - MIN_PAUSE_MS);
            // Require 500 more requests, so that the clients recover from each fault before the next.
            awaitRequests(history, Math.max(requests * (i + 1L) / (plan.size() + 2), tally.requests() + 500));
            faults.inject(plan.get(i), pauseMs, clients, history, random);
        }
        awaitRequests(history, Math.max(requests, tally.requests() + 500));
        Await.until(STALL_TIMEOUT_MS / 2, () -> tally.missingRequests().isEmpty());
    }

    private static void awaitRequests(final ClientHistory history, final long count)
    {
        while (history.tally().requests() < count)
        {
            if (history.silenceMs() > STALL_TIMEOUT_MS)
            {
                throw new CommandFailure("no request has succeeded for " + STALL_TIMEOUT_MS + " ms " +
                    history.failures().stream().limit(FINDINGS_SHOWN_BY_RULE).toList());
            }
            Await.pause();
        }
    }

    private boolean judge(final ClientHistory history, final List<Finding> ofKeys, final List<LossyFeedReader> readers)
    {
        final long lastSeq = Json.number(new NodeStatus(instance).of(faults.awaitCluster()).get("eventSeq"));
        final List<Finding> findings = new ArrayList<>(ofKeys);
        findings.addAll(HistoryChecker.findings(history.attempts(), history.streams(), events.read(lastSeq)));
        readers.forEach((reader) -> findings.addAll(reader.findings(events.feedChecker())));
        for (final Finding finding : findings)
        {
            history.write("finding: " + finding);
            history.tally().add(finding.rule(), 1);
            if (history.tally().sum(finding.rule()) <= FINDINGS_SHOWN_BY_RULE)
            {
                progress.say(finding.toString());
            }
        }
        return findings.isEmpty();
    }
}
