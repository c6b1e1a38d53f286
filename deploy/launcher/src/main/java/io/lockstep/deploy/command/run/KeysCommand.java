package io.lockstep.deploy.command.run;

import io.lockstep.deploy.command.DefaultsOption;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.hosts.ClusterDescription;
import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.settings.Defaults;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
    description = "List the key files by principal. Only their owner can read them.")
public final class KeysCommand extends InstanceCommand
{
    @Option(names = "--create",
        description = "Create missing keys and a chain id without starting a process, as deploy/compose needs. They " +
            "include example traders only with --defaults 0.6.")
    private boolean create;

    @Mixin
    private DefaultsOption defaults;

    @Override
    public Integer call()
    {
        require(create || null == defaults.release(), "--defaults: needs --create");
        final Instance instance = instance();
        if (create)
        {
            final LocalExchange exchange = exchange(instance);
            InstanceLock.whileHeld(instance, () ->
            {
                final Defaults named = defaults.release();
                new Credentials().createForProduction(instance, null == named ? instance.defaults().release() : named);
                exchange.setUp(null, named);
                exchange.addFeedPrincipal();
                return 0;
            });
        }
        if (ClusterDescription.in(instance.dir()).isEmpty())
        {
            instance.settings();
        }
        final PrintWriter out = out();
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
        // List these keys only if they exist: earlier releases create no cashier, and only "up" creates the example
        // traders.
        Stream.of("cashier", "trader-1001", "trader-1002").filter((id) -> Files.exists(instance.clusterKeyFile(id)))
            .forEach((id) -> line(out, id, instance.clusterKeyFile(id)));
        out.flush();
        return 0;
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
