package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.parts.probe.StatusPageClient.Contact;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import io.lockstep.json.Json;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads the status pages of processes on other hosts. Stateless. */
public final class ClusterPoller
{
    static final String NO_GENESIS = "no genesis yet";

    private static final String NO_ANSWER = "no answer: ";

    private ClusterPoller()
    {
    }

    /** Polls the cluster, or the local instance if the cluster has no process. */
    public static SystemStatus poll(final List<ClusterProcess> cluster, final Instance local)
    {
        return cluster.isEmpty() ?
            new SystemStatus(local, new Supervisor(local.pids(), new Progress(System.out))) : poll(cluster);
    }

    /** Asks all at once, so that lost hosts cost one timeout in all. The entries have the order of the processes. */
    public static SystemStatus poll(final List<ClusterProcess> processes)
    {
        final List<CompletableFuture<SystemStatus.Entry>> entries = processes.stream()
            .map((process) -> CompletableFuture.supplyAsync(() -> poll(process), (task) -> new Thread(task).start()))
            .toList();
        return new SystemStatus(entries.stream().map(CompletableFuture::join).toList());
    }

    /** @throws CommandFailure if none of the processes answers, so that waiting for them is pointless. */
    public static void requireAnyAnswer(final List<ClusterProcess> processes)
    {
        final SystemStatus status = poll(processes);
        if (status.entries().stream().allMatch((entry) -> Contact.ANSWERED != entry.contact()))
        {
            throw new CommandFailure("no process of the cluster answers: " + status.notReady() + "; run each bundle " +
                "on its host, and check that --operator of cluster init admits this machine");
        }
    }

    /** Whether nothing listens at the process's port. A slow process has accepted the connection. */
    static boolean isDown(final SystemStatus.Entry entry)
    {
        return Contact.NONE == entry.contact();
    }

    private static SystemStatus.Entry poll(final ClusterProcess process)
    {
        final StatusPageClient.Answer ready = StatusPageClient.get(process.uri(), "/readyz", UnverifiedTls::apply);
        final Map<String, Object> page = 0 == ready.code() ? Map.of() :
            StatusPageClient.get(process.uri(), "/status", UnverifiedTls::apply).fields();
        return new SystemStatus.Entry(
            process.name(), process.host(), 0, process.uri().getPort(), reason(process, ready, page), page, true,
            ready.contact());
    }

    private static String reason(
        final ClusterProcess process, final StatusPageClient.Answer ready, final Map<String, Object> page)
    {
        if (200 != ready.code())
        {
            final String body = ready.body().strip();
            return 0 == ready.code() ? NO_ANSWER + body : body.isEmpty() ? "HTTP " + ready.code() : body;
        }
        return Role.NODE == process.role() && 0 == Json.number(page.get("eventSeq")) ? NO_GENESIS : "";
    }
}
