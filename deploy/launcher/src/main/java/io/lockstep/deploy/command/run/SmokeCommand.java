package io.lockstep.deploy.command.run;

import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.demo.CheckReporter;
import io.lockstep.deploy.demo.LocalSmokeTarget;
import io.lockstep.deploy.demo.RemoteSmokeTarget;
import io.lockstep.deploy.demo.SmokeScenario;
import io.lockstep.deploy.demo.SmokeTarget;
import io.lockstep.deploy.hosts.ClusterDeployment;
import io.lockstep.deploy.hosts.ClusterPoller;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.process.CommandFailure;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The {@code smoke} command: post-deployment checks of a running exchange. */
@Command(
    name = "smoke",
    sortOptions = false,
    description = "Smoke-test a running exchange in seconds: all processes are ready, two orders match, the trade " +
        "is in the database and in Kafka, and the nodes agree. It creates a market and two accounts, and leaves " +
        "them closed and empty. A store that this machine cannot read is reported as SKIP.",
    footer = {"", "Exit codes: 0 all checks passed, 1 a check failed, 2 usage error."})
public final class SmokeCommand extends InstanceCommand
{
    /** Shorter than the default: after a deployment the operator wants a prompt failure report. */
    private static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(2);

    @ArgGroup(exclusive = false, heading = "For an exchange that cluster init has not described:%n")
    private Elsewhere elsewhere;

    /** Endpoints of an exchange that is not a local instance. */
    private static final class Elsewhere
    {
        @Option(names = "--gateway", required = true, paramLabel = "URL",
            description = "The gateway's URL, such as http://127.0.0.1:3001")
        private URI gateway;

        @Option(names = "--processes", required = true, split = ",", paramLabel = "HOST:PORT",
            description = "The status endpoints of all nodes and the bridge, as in the gateway's operations.processes.")
        private List<String> processes;

        @Option(names = "--keys", required = true, paramLabel = "DIR",
            description = "Directory that contains api-admin.key and api-cashier.key.")
        private Path keys;
    }

    @Override
    public Integer call()
    {
        final CheckReporter checks = new CheckReporter(System.out, TIMEOUT_MS);
        new SmokeScenario(checks, null == elsewhere ? here() : new RemoteSmokeTarget(
            new GatewayAddress(elsewhere.gateway), elsewhere.processes,
            RemoteSmokeTarget.keysIn(elsewhere.keys), this::stores)).run();
        return checks.summary() ? 0 : 1;
    }

    /** Requires an explicit --dir, because the default instance's stores do not belong to a gateway elsewhere. */
    private StoreConnector stores()
    {
        if (!spec.commandLine().getParseResult().hasMatchedOption("--dir"))
        {
            throw new CommandFailure("no --dir names the stores");
        }
        return deployment().stores();
    }

    private SmokeTarget here()
    {
        final Instance instance = instance();
        if (deployment() instanceof ClusterDeployment hosts)
        {
            final List<ClusterProcess> cluster = hosts.processes();
            ClusterPoller.requireAnyAnswer(cluster);
            return new RemoteSmokeTarget(
                hosts.gateway(),
                cluster.stream().filter((process) -> Role.NODE == process.role() || Role.BRIDGE == process.role())
                    .map((process) -> process.uri().getAuthority()).toList(),
                hosts::apiKey, hosts::stores);
        }
        final LocalExchange exchange = exchange(instance);
        if (!instance.exists() || exchange.runningNames().isEmpty())
        {
            throw new CommandFailure(
                "nothing is running in " + instance.dir() + "; " + instance.adviceToStart("up"));
        }
        return new LocalSmokeTarget(instance, exchange);
    }
}
