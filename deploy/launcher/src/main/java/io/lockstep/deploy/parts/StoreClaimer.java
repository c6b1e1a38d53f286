package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.parts.probe.TcpProbe;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates and deletes an instance's keyspace and topics on the user's servers, through the bridge's ClaimTool. */
public final class StoreClaimer
{
    private final SourceTree sources;
    private final Instance instance;
    private final OwnStores own;

    public StoreClaimer(final SourceTree sources, final Instance instance)
    {
        this.sources = sources;
        this.instance = instance;
        own = OwnStores.of(instance);
    }

    /** @throws CommandFailure if a server is unreachable or refuses the bridge, or if the names are another's. */
    void claim()
    {
        if (own.isAny())
        {
            run(List.of(), "");
        }
    }

    /**
     * Deletes what the instance has created, after its bridge has stopped.
     *
     * @return a line on each thing that was deleted or kept.
     * @throws CommandFailure if that is not possible now. It can be repeated.
     */
    public List<String> release()
    {
        final Path made = OwnStores.madeFile(instance);
        if (!own.isAny() || !Files.exists(made))
        {
            return List.of();
        }
        final List<String> lines = run(List.of("--remove"), "\nThe instance is kept. Repeat: " +
            instance.command("down --purge") + "\nTo leave the servers as they are, first delete " + made);
        DirectoryTree.delete(made);
        return lines;
    }

    private List<String> run(final List<String> options, final String advice)
    {
        final StoreConnector connector = new StoreConnector(instance);
        final List<String> arguments = new ArrayList<>(options);
        for (final String store : Instance.STORES.stream().filter(own::has).toList())
        {
            // Kafka's client would take its whole timeout to report a closed port.
            if (connector.servers(store).stream().noneMatch(
                (server) -> TcpProbe.accepts(server.host(), server.port(), TcpProbe.REMOTE_TIMEOUT_MS)))
            {
                throw new CommandFailure(OwnStores.addressKey(store) + ": no server accepts connections at " +
                    connector.address(store) + "; start it, or correct the address with up --stores" + advice);
            }
            arguments.add(Instance.KAFKA.equals(store) ? "--kafka" : "--cql");
        }
        arguments.addAll(List.of("--chain-id", Long.toString(instance.settings().chainId()), "--made",
            OwnStores.madeFile(instance).toString(),
            new ExchangeParts(sources, instance).writeBridgeConfig().toString()));
        final Path log = instance.log("stores");
        TextFile.write(log, "");
        final int exitCode = Foreground.run("the check of the stores", new ProcessBuilder(
            ToolCommandFactory.settlement(sources, "io.lockstep.settlement.check.ClaimTool", arguments))
            .redirectErrorStream(true).redirectOutput(log.toFile()), Await.TIMEOUT_MS);
        final List<String> lines = UncheckedIo.get(() -> Files.readAllLines(log));
        if (0 != exitCode)
        {
            // The clients' own log lines, with their stack traces, come before the explanation.
            throw new CommandFailure("cannot use " + String.join(" and ", own.describe()) + ": " + String.join("\n",
                1 == exitCode ? lines.stream().skip(Math.max(0, lines.size() - 1)).toList() : lines) + advice);
        }
        return lines.stream().filter((line) -> line.matches("(deleted|kept) .*")).toList();
    }
}
