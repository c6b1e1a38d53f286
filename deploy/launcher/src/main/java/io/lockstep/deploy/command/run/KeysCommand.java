package io.lockstep.deploy.command.run;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.hosts.ClusterDescription;
import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The {@code keys} command: lists or creates the key files. It never prints secrets, which would stay in the terminal.
 */
@Command(
    name = "keys",
    mixinStandardHelpOptions = true,
    description = "List the key files by principal. Only their owner can read them.")
public final class KeysCommand implements Runnable
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--create",
        description = "Create missing keys and a chain id without starting a process, as deploy/compose needs. They " +
            "include no example trader.")
    private boolean create;

    @Override
    public void run()
    {
        final Instance instance = instanceOption.instance();
        if (create)
        {
            final LocalExchange exchange =
                new LocalExchange(SourceTree.find(), instance, new Progress(System.out), new SbeGenesis());
            InstanceLock.whileHeld(instance, () ->
            {
                new Credentials().createForProduction(instance);
                exchange.setUp(null);
                exchange.addFeedPrincipal();
                return 0;
            });
        }
        if (ClusterDescription.in(instance.dir()).isEmpty())
        {
            instance.settings();
        }
        final PrintWriter out = spec.commandLine().getOut();
        out.println("HTTP, one line apiKey:secret");
        for (final String permission : List.of("ADMIN", "CASHIER"))
        {
            line(out, permission.toLowerCase(Locale.ROOT), instance.apiKeyFile(permission));
        }
        out.println("SBE, one line principal:base64 secret");
        for (final String principal : List.of("gateway", "bridge", "feed", "admin"))
        {
            line(out, principal, instance.clusterKeyFile(principal));
        }
        // Only a production set has the first, and only the set of "up" has the others.
        Stream.of("cashier", "trader-1001", "trader-1002").filter((id) -> Files.exists(instance.clusterKeyFile(id)))
            .forEach((id) -> line(out, id, instance.clusterKeyFile(id)));
        out.flush();
    }

    private static void line(final PrintWriter out, final String who, final Path file)
    {
        out.println(String.format("  %-12s %s%s", who, file, state(file)));
    }

    private static String state(final Path file)
    {
        if (!Files.isExecutable(file.getParent()))
        {
            return "  (another user's: " + file.getParent() + " cannot be read)";
        }
        if (!Files.exists(file))
        {
            return "  (missing)";
        }
        return Files.isReadable(file) ? "" : "  (another user's: cannot be read)";
    }
}
