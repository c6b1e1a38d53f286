package io.lockstep.deploy.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A temporary root with the package's files, and a systemd that only keeps records. */
final class FakeHost implements HostSystem
{
    /** Each call of systemctl that starts or stops something, such as "restart lockstep-node.service". */
    final List<String> actions = new ArrayList<>();
    final Set<String> enabled = new HashSet<>();
    final Set<String> addresses = new HashSet<>();
    String failingAction = "";
    /** Runs after each of the actions. */
    Consumer<String> onAction = (action) -> {};

    private final Set<String> active = new HashSet<>();
    private final Path root;

    FakeHost(final Path root, final String address)
    {
        this.root = root;
        addresses.add(address);
        write(HostJoiner.UNITS + HostJoiner.FIREWALL_UNIT, "");
        for (final String module : List.of("cluster-node", "gateway", "settlement-bridge"))
        {
            write("/usr/share/lockstep/classpath/" + module, "lib/" + module + ".jar\n");
            write("/usr/share/lockstep/lib/" + module + ".jar", "1");
        }
    }

    void write(final String path, final String text)
    {
        try
        {
            Files.createDirectories(at(path).getParent());
            Files.writeString(at(path), text);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    Path at(final String path)
    {
        return HostFiles.at(root, path);
    }

    /** Returns the lines for the operator. */
    List<String> join(final Bundle bundle)
    {
        actions.clear();
        final List<String> lines = new ArrayList<>();
        final HostJoiner joiner = new HostJoiner(this, bundle, lines::add);
        joiner.install();
        joiner.start();
        return lines;
    }

    @Override
    public Path root()
    {
        return root;
    }

    @Override
    public Result run(final String... command)
    {
        if ("journalctl".equals(command[0]))
        {
            return new Result(true, "the log of " + command[command.length - 1]);
        }
        if ("runuser".equals(command[0]) && List.of(command).contains("install"))
        {
            write(command[command.length - 1], "");
            return new Result(true, "");
        }
        final String unit = command[command.length - 1];
        final String action = command[1] + " " + unit;
        if (action.equals(failingAction))
        {
            return new Result(false, "planted");
        }
        switch (command[1])
        {
            case "is-enabled":
                return new Result(enabled.contains(unit), "");
            case "is-active":
                return new Result(active.contains(unit), "");
            case "is-failed":
                return new Result(false, "");
            case "node":
                actions.add(command[2]);
                onAction.accept(command[2]);
                break;
            case "enable":
                enabled.add(unit);
                break;
            case "start", "restart", "reload":
                active.add(unit);
                actions.add(action);
                onAction.accept(action);
                break;
            case "stop", "disable":
                active.remove(unit);
                actions.add(action);
                break;
            default:
                break;
        }
        return new Result(true, "");
    }

    @Override
    public boolean hasAddress(final String address)
    {
        return addresses.contains(address);
    }

    @Override
    public String owner(final Bundle.Access access)
    {
        return System.getProperty("user.name");
    }
}
