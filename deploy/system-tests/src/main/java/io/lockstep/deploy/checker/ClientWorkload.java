package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Concurrent clients of every protocol, whose history is checked against the events. Each round has new accounts and
 * markets.
 */
public final class ClientWorkload implements Workload
{
    private static final int FINDINGS_SHOWN_BY_RULE = 3;
    private static final long STALL_TIMEOUT_MS = 120_000;

    private final Topology topology;
    private final Progress progress;
    private final LongSupplier agreedEventSeq;
    private final Pace pace;
    private final boolean hasReplays;
    private final List<ReportFollower> followers = new ArrayList<>();
    private final RunCounters total = new RunCounters();
    private final List<LossyFeedReader> readers = new ArrayList<>();
    /** They are part of the summary, because the end of a log may be all that is kept of a failed run. */
    private final List<String> shownFindings = new ArrayList<>();
    private EventReader events;
    private Path historyFile;
    private ClientHistory history;
    private ClientPool clients;
    private KeyRevoker revoker;
    private Random random;
    private boolean hasStalled;

    /**
     * @param requests the least number in each round. Its faults are spread over them.
     * @param requestsBetweenFaults for which the clients recover from each fault before the next.
     * @param thinkTimeMs the mean pause of a client between two of its scenarios, while the exchange recovers. It
     *     leaves the cores to the processes that restart. A fault begins under full load.
     */
    public record Pace(int requests, int requestsBetweenFaults, int thinkTimeMs)
    {
    }

    /**
     * @param agreedEventSeq asserts that all nodes have the same events, and returns their last eventSeq.
     * @param hasReplays false if the run begins with an earlier release.
     */
    public ClientWorkload(
        final Topology topology, final Progress progress, final LongSupplier agreedEventSeq, final Pace pace,
        final boolean hasReplays)
    {
        this.hasReplays = hasReplays;
        this.topology = topology;
        this.progress = progress;
        this.agreedEventSeq = agreedEventSeq;
        this.pace = pace;
    }

    @Override
    public void start(final int round, final long seed)
    {
        final Endpoints endpoints = topology.endpoints();
        if (0 == round)
        {
            // Earlier events, such as those of a smoke test, belong to no request of these clients.
            events = new EventReader(endpoints);
            events.read(agreedEventSeq.getAsLong());
        }
        final Markets markets = new Markets(round);
        markets.create(endpoints);
        random = new Random(seed);
        hasStalled = false;
        historyFile = endpoints.instance().log("history-" + seed);
        history = new ClientHistory(historyFile);
        readers.add(new LossyFeedReader(endpoints, true, history, seed));
        readers.add(new LossyFeedReader(endpoints, false, history, seed));
        readers.forEach(LossyFeedReader::start);
        if (hasReplays)
        {
            followers.add(new ReportFollower(endpoints, markets, history, false));
            followers.add(new ReportFollower(endpoints, markets, history, true));
            followers.forEach(ReportFollower::start);
        }
        clients = new ClientPool(endpoints, markets, history, random, pace.thinkTimeMs(), hasReplays);
        revoker = new KeyRevoker(endpoints, markets.accountId(0), history, pace.thinkTimeMs() / 2);
        clients.start();
        revoker.start();
    }

    @Override
    public Map<String, ResponseMeter> meters()
    {
        return Map.of("to any client", history.meter());
    }

    @Override
    public void awaitTurn(final int index, final int count)
    {
        awaitRequests(pace.requests() * (index + 1L) / (count + 2));
        history.write("fault " + (index + 1) + " of " + count + " begins");
    }

    private void awaitRequests(final long least)
    {
        final long count = Math.max(least, history.tally().requests() + pace.requestsBetweenFaults());
        while (history.tally().requests() < count)
        {
            if (history.meter().silenceMs() > STALL_TIMEOUT_MS)
            {
                throw new CommandFailure("no request has succeeded for " + STALL_TIMEOUT_MS + " ms " +
                    history.failures().stream().limit(FINDINGS_SHOWN_BY_RULE).toList());
            }
            clients.hurry();
            Await.pause();
        }
    }

    @Override
    public void onFault(final ChaosFault fault)
    {
        if (ChaosFault.CONNECTIONS_CUT == fault)
        {
            clients.cutConnections(random);
        }
        else
        {
            hasStalled = true;
            clients.onAnswersHeld();
        }
    }

    @Override
    public boolean check(final boolean isLast)
    {
        final RunCounters tally = history.tally();
        awaitRequests(pace.requests());
        Await.until(STALL_TIMEOUT_MS / 2, () ->
        {
            clients.hurry();
            return tally.missingRequests().isEmpty();
        });
        final List<Violation> findings = new ArrayList<>(revoker.finish());
        clients.finish();
        stopClients();
        history.streams().forEach((stream) -> tally.add(RunCounters.Note.STREAM_MESSAGES,
            stream.reports.size() + stream.positions.size() + stream.updates.size() + stream.lists.size()));
        final EventLedger ledger = events.read(agreedEventSeq.getAsLong());
        findings.addAll(HistoryChecker.findings(history.attempts(), history.streams(), ledger));
        followers.forEach((follower) -> findings.addAll(follower.findings(ledger)));
        readers.forEach((reader) -> findings.addAll(reader.findings(events.feedChecker())));
        findings.forEach(this::report);

        final List<String> failures = Stream.concat(history.failures().stream().limit(FINDINGS_SHOWN_BY_RULE),
            tally.missing(hasStalled).stream().map((what) -> "never happened: " + what)).toList();
        shownFindings.addAll(failures);
        progress.say("checked: " + tally.summary());
        total.add(tally);
        close();
        if (!findings.isEmpty() || !failures.isEmpty())
        {
            progress.say("history of all requests, responses, stream messages and findings: " + historyFile);
            return false;
        }
        DirectoryTree.delete(historyFile);
        return true;
    }

    private void report(final Violation finding)
    {
        history.write("finding: " + finding);
        history.tally().add(finding.rule(), 1);
        if (history.tally().sum(finding.rule()) <= FINDINGS_SHOWN_BY_RULE)
        {
            shownFindings.add(finding.toString());
        }
    }

    @Override
    public List<String> summary()
    {
        return 0 == total.requests() ? List.of("no request was checked") :
            Stream.of(total.details(), shownFindings, List.of(total.summary() + ", state of all nodes equal"))
                .flatMap(List::stream).toList();
    }

    private void stopClients()
    {
        CloseHelper.closeAll(revoker, clients);
        revoker = null;
        clients = null;
    }

    @Override
    public void close()
    {
        stopClients();
        CloseHelper.closeAll(readers);
        readers.clear();
        CloseHelper.closeAll(followers);
        followers.clear();
        CloseHelper.close(history);
        history = null;
    }
}
