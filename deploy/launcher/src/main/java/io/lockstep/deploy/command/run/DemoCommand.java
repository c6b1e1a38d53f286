package io.lockstep.deploy.command.run;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.DefaultsOption;
import io.lockstep.deploy.command.PortOptions;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.demo.CheckReporter;
import io.lockstep.deploy.demo.DemoScenario;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.StoreClaimer;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** The {@code demo} command: runs a scripted tour of a temporary exchange and asserts every result. */
@Command(
    name = "demo",
    sortOptions = false,
    description = "Start a temporary exchange, trade, kill the leader, restart all processes, and check every " +
        "balance, row and record. Cleans up on success. Exit code 0 if all checks passed.")
public final class DemoCommand extends BaseCommand implements Callable<Integer>
{
    @Option(names = "--dir", paramLabel = "DIR",
        description = "Instance directory; must be new or empty. Default: deploy/target/demo")
    private Path dir;

    @Option(names = "--profile", paramLabel = "durable|fast", defaultValue = "durable",
        description = "Whether the nodes fsync their log; see up. Default: ${DEFAULT-VALUE}")
    private Profile profile;

    @Mixin
    private DefaultsOption defaults;

    @Mixin
    private PortOptions ports;

    @Option(names = "--stores", paramLabel = "FILE",
        description = "Use servers that already run, as up does, with a keyspace and topics of the demo's own.")
    private Path storesFile;

    @Option(names = "--keep", description = "Leave the exchange running afterwards.")
    private boolean keep;

    @Override
    public Integer call()
    {
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(null == dir ? sources.defaultInstanceDir().resolveSibling("demo") : dir);
        if (null != dir && !instance.exists())
        {
            TemporaryExchange.requireEmpty(spec, dir);
        }
        final OwnStores stores = OwnStores.read(storesFile).forOneRun("demo");
        final CheckReporter checks = new CheckReporter(System.out);
        InstanceLock.whileHeld(instance, () ->
        {
            final LocalExchange exchange = exchange(instance);
            requireUnused(instance, exchange);
            final Runnable undo = () ->
            {
                exchange.abort();
                stop(instance, exchange);
            };
            AbortShutdownHook.during(undo, () ->
            {
                demonstrate(checks, instance, exchange, stores);
                return 0;
            });
            return 0;
        });
        final boolean passed = checks.summary();
        if (!passed)
        {
            System.out.println("logs: " + instance.log(Instance.GATEWAY).getParent());
            if (Files.exists(OwnStores.madeFile(instance)))
            {
                System.out.println("the keyspace and topics are kept; delete them with: " +
                    instance.command("down --purge"));
            }
        }
        else if (!keep)
        {
            new StoreClaimer(sources, instance).release().forEach(System.out::println);
            DirectoryTree.delete(instance.dir());
        }
        return passed ? 0 : 1;
    }

    private void requireUnused(final Instance instance, final LocalExchange exchange)
    {
        if (!instance.exists())
        {
            return;
        }
        if (!exchange.runningNames().isEmpty())
        {
            throw new CommandFailure("an exchange is running in " + instance.dir() +
                "; stop it with: " + instance.command("down --purge"));
        }
        if (null != dir)
        {
            throw new CommandFailure(instance.dir() + " already holds an exchange, but the demo needs a new one; " +
                "delete it with: " + instance.command("down --purge"));
        }
        // Remove the leftovers of a failed demo.
        exchange.down();
        new StoreClaimer(SourceTree.find(), instance).release().forEach(System.out::println);
        DirectoryTree.delete(instance.data("").getParent());
        DirectoryTree.delete(instance.principalsFile().getParent());
        DirectoryTree.delete(instance.log(Instance.GATEWAY).getParent());
        instance.forget();
    }

    private void demonstrate(
        final CheckReporter checks, final Instance instance, final LocalExchange exchange, final OwnStores stores)
    {
        final InstanceSettings settings = InstanceSettings.create(ports.givenOrFree(), profile);
        new DemoScenario(checks, instance, exchange).run(settings, defaults.release(), stores);
        if (!keep && instance.exists())
        {
            checks.step("Stop all processes", () ->
            {
                checks.that("all processes shut down cleanly", stop(instance, exchange), "a process had to be killed");
                checks.equal("processes left", 0, exchange.runningNames().size());
            });
            stop(instance, exchange);
        }
    }

    private static boolean stop(final Instance instance, final LocalExchange exchange)
    {
        return !instance.exists() || exchange.down();
    }
}
