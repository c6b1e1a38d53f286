package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Foreground;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Unmatched;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The {@code load} command: runs the load client with an instance's endpoints and keys, and passes on other options.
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
        "  deploy/lockstep load --find-max --rate 2000 --duration 60"})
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
        final ExchangeParts parts = new ExchangeParts(SourceTree.find(), instance);
        return Foreground.attached("load", parts.loadCommand(loadOptions));
    }
}
