package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.OverrideReporter;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Unmatched;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * The {@code load} command: runs the load client or a {@link LoadPreset} with an instance's endpoints and keys, and
 * passes on other options.
 */
@Command(
    name = "load",
    description = "Send orders to the running exchange at a fixed rate, and measure latency from each order's " +
        "scheduled time.",
    footer = {
        "",
        "All further options go to the load client; load --help lists them. For example:",
        "  deploy/lockstep load --transport sbe --rate 1000 --duration 60 --rows",
        "  deploy/lockstep load --transport http --rate 1000 --duration 60 --rows",
        "  deploy/lockstep load --flow realistic --rate 50000 --bystander",
        "  deploy/lockstep load --find-max --hold --plot held.svg"})
public final class LoadCommand implements Callable<Integer>
{
    @Mixin
    private InstanceOption instanceOption;

    @Unmatched
    private final List<String> loadOptions = new ArrayList<>();

    @Override
    public Integer call()
    {
        final Instance instance = instanceOption.instance();
        final List<String> command = loadOptions.stream().findFirst().flatMap(LoadPreset::named)
            .map((preset) -> preset.command(instance, loadOptions.subList(1, loadOptions.size())))
            .orElseGet(() -> new ExchangeParts(SourceTree.find(), instance).loadCommand(loadOptions));
        if (!asksForHelp(loadOptions))
        {
            printOverrides(instance);
        }
        return Foreground.attached("load", command);
    }

    static boolean asksForHelp(final List<String> options)
    {
        return options.contains("-h") || options.contains("--help");
    }

    static void printOverrides(final Instance running)
    {
        OverrideReporter.ofUsersExchange(running, livePids(running).keySet()).forEach(System.err::println);
    }

    /** By name, in start order. */
    static Map<String, Long> livePids(final Instance instance)
    {
        final Supervisor supervisor = new Supervisor(instance.pids(), new Progress(System.err));
        final Map<String, Long> pids = new LinkedHashMap<>();
        if (instance.exists())
        {
            instance.processNames().forEach((name) -> supervisor.livePid(name).ifPresent((pid) -> pids.put(name, pid)));
        }
        return pids;
    }
}
