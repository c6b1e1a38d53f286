package io.lockstep.deploy.chaos.topology;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.FeesRequest;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.tools.BlockingClient;
import io.lockstep.util.Threads;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Takes the installed hosts through the runbook's disasters: a command that stops all nodes, and then a promotion of
 * the standby. The first is restored from the operator's machine, and the second host by host, with the shared folder
 * in place of the manual's pipe. Not thread-safe.
 */
public final class RunbookRunner
{
    private static final String HOME = "/usr/share/lockstep/";
    private static final String CLASS_PATH = HOME + "classpath/cluster-node";
    private static final String PATCHED = "io/lockstep/core/AdminCommandHandler.class";
    private static final String DATA_DIR = SystemdHost.STATE_DIR + "/node";
    private static final String OUTPUT = SystemdHost.SHARE + "/restore.out";
    private static final String TAR = SystemdHost.SHARE + "/prepared.tar";
    private static final long ACCOUNT = 999_999_001;
    private static final int ASSET = 1;
    private static final List<String> NODES = Topology.NODES.stream().map(Instance::node).toList();

    private final InstalledTopology topology;
    private final Progress progress;
    private final OperatorMachine operator;
    private final AtomicInteger actions = new AtomicInteger();

    /** @param instance holds the logs. */
    public RunbookRunner(final InstalledTopology topology, final Instance instance, final Progress progress)
    {
        this.topology = topology;
        this.progress = progress;
        operator = new OperatorMachine(topology, instance);
    }

    /** @throws CommandFailure if a step fails, a deposit is lost, or the command is not barred. */
    public void run()
    {
        restartNodes(RunbookRunner::plant);
        final SystemdHost first = topology.host(Instance.node(topology.leader()));
        try (BlockingClient client = topology.endpoints().connect("admin"))
        {
            client.send((to) -> to.createAccount(ACCOUNT, 0));
            require("a deposit is applied", client.send(RunbookRunner::deposit).applied());
            Await.until(Await.TIMEOUT_MS, () -> setFees(client.session()) > 0);
            Await.require(Await.TIMEOUT_MS, () -> client.session().poll() >= 0 && hasReport(first),
                () -> first.name() + " has written no report");
        }
        final long stoppedMs = progress.elapsedMs();
        final String reported = first.output("report", "grep -ho 'lockstep restore .*' " + DATA_DIR + "/fatal-*.txt")
            .get(0).substring("lockstep ".length());
        actions.set(1);
        progress.say("after a fatal command, with --dir: " + reported + " --host " + first.name());
        actAsOperator(reported + " --host " + first.name());
        actAsOperator("open --no-wait");
        checkRecovery("a fatal command", stoppedMs);

        NODES.forEach((node) -> topology.host(node).run("systemctl stop lockstep-node; rm -r " + DATA_DIR));
        actions.set(0);
        final long lostMs = progress.elapsedMs();
        progress.say("after the loss of all disks, on the standby: lockstep promote");
        restoreHostByHost(topology.host(Instance.STANDBY), "lockstep promote");
        checkRecovery("the loss of all disks", lostMs);

        restartNodes((host) -> host.run("sed -i /^planted$/d " + CLASS_PATH));
        first.run("lockstep unbar");
        try (BlockingClient client = topology.endpoints().connect("admin"))
        {
            require("the command reaches the core after the fix",
                RejectCode.UNKNOWN_INSTRUMENT == client.send(RunbookRunner::setFees).rejectCode());
        }
    }

    private static long deposit(final ExchangeCommands to)
    {
        return to.deposit(ACCOUNT, ASSET, 1, "acknowledged");
    }

    private static long setFees(final ExchangeCommands to)
    {
        return to.setFees(new FeesRequest().feeGroupId(77).instrumentId(987_654).makerFeePpm(7).takerFeePpm(7));
    }

    private static boolean hasReport(final SystemdHost host)
    {
        return host.file(DATA_DIR).toFile().list((dir, name) -> name.matches("fatal-.*txt")).length > 0;
    }

    /** Puts a class before the node's jar that throws for an unknown market. The warm-up never names one. */
    private static void plant(final SystemdHost host)
    {
        UncheckedIo.run(() ->
        {
            final String jar = Files.readAllLines(host.file(CLASS_PATH)).stream()
                .filter((line) -> line.contains("cluster-node")).findFirst().orElseThrow();
            final Path target = host.file(HOME + "planted/" + PATCHED);
            host.run("install -D -m 644 /dev/null " + HOME + "planted/" + PATCHED);
            try (ZipFile zip = new ZipFile(host.file(HOME + jar).toFile()))
            {
                final String code = new String(zip.getInputStream(zip.getEntry(PATCHED)).readAllBytes(), ISO_8859_1);
                Files.writeString(target, code.replace("UNKNOWN_INSTRUMENT", "PLANTED_FATAL_CODE"), ISO_8859_1);
            }
        });
        host.run("sed -i 1iplanted " + CLASS_PATH);
    }

    private void restartNodes(final Consumer<SystemdHost> change)
    {
        for (final String node : NODES)
        {
            change.accept(topology.host(node));
            topology.host(node).run("systemctl restart lockstep-node");
            topology.awaitReady(NODES);
        }
        topology.awaitReady(topology.statusPages().keySet());
    }

    private void restoreHostByHost(final SystemdHost first, final String command)
    {
        first.run(": > " + OUTPUT);
        final CompletableFuture<Void> begun = CompletableFuture.runAsync(
            () -> act(first, "bash -o pipefail -c '" + command + " | tee " + OUTPUT + "'"),
            (task) -> Threads.daemon("first-host", task).start());
        final String byId = printed(first, begun, "lockstep restore --id \\S+(?=\n)");
        first.run(printed(first, begun, "tar -C [^|]+") + " > " + TAR);
        topology.onEachHost((host) ->
        {
            if (!NODES.contains(host.name()) && topology.host(Instance.BRIDGE) != host)
            {
                act(host, byId);
            }
            else if (host != first)
            {
                act(host, "lockstep restore - < " + TAR);
            }
        });
        begun.join();
        act(topology.host(Instance.BRIDGE), "lockstep open --no-wait");
    }

    private void checkRecovery(final String disaster, final long beginMs)
    {
        final long openMs = progress.elapsedMs();
        topology.awaitReady(topology.statusPages().keySet());
        topology.smoke();
        progress.say(String.format(Locale.ROOT,
            "after %s: %d actions, %.1f minutes until open, %.1f minutes until a settled trade",
            disaster, actions.get(), (openMs - beginMs) / 60e3, (progress.elapsedMs() - beginMs) / 60e3));
        try (BlockingClient client = topology.endpoints().connect("admin"))
        {
            require("the acknowledged deposit is kept", client.send(RunbookRunner::deposit).duplicate());
            require("the fatal command is barred",
                RejectCode.INVALID_COMBINATION == client.send(RunbookRunner::setFees).rejectCode());
        }
    }

    private static String printed(final SystemdHost host, final CompletableFuture<Void> command, final String pattern)
    {
        final Supplier<Optional<String>> found = () -> Pattern.compile(pattern)
            .matcher(UncheckedIo.get(() -> Files.readString(host.file(OUTPUT))))
            .results().map(MatchResult::group).findFirst();
        Await.until(Await.TIMEOUT_MS, () -> command.isDone() || found.get().isPresent());
        command.getNow(null);
        return found.get().orElseThrow(() -> new CommandFailure(host.name() + " has not printed " + pattern));
    }

    private void actAsOperator(final String command)
    {
        actions.incrementAndGet();
        operator.run(command);
    }

    private void act(final SystemdHost host, final String command)
    {
        actions.incrementAndGet();
        host.run(command);
    }

    private static void require(final String what, final boolean holds)
    {
        if (!holds)
        {
            throw new CommandFailure("FAIL it is not true that " + what);
        }
    }
}
