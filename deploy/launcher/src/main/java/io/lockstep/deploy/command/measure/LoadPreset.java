package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.CommandFailure;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The measurements that {@code load NAME} makes on a running exchange, with the load client's set-up and driver. */
enum LoadPreset
{
    FEED("preset.FeedBench"),
    IDLE("preset.IdleBench"),
    ISOLATION("gateway.IsolationBench"),
    KEYS("preset.KeysBench");

    private final String mainClass;

    LoadPreset(final String className)
    {
        mainClass = "io.lockstep.benchmarks." + className;
    }

    static Optional<LoadPreset> named(final String word)
    {
        return Stream.of(values()).filter((preset) -> preset.name().toLowerCase(Locale.ROOT).equals(word)).findAny();
    }

    List<String> command(final Instance instance, final List<String> options)
    {
        final List<String> arguments = new ArrayList<>();
        if (!LoadCommand.asksForHelp(options))
        {
            final Map<String, Long> pids = LoadCommand.livePids(instance);
            if (!pids.containsKey(FEED == this ? Instance.FEEDS.get(0) : Instance.GATEWAY))
            {
                throw new CommandFailure(FEED == this ? "no feed is running; " + instance.adviceToStart("up --feed") :
                    "the exchange is not running; " + instance.adviceToStart("up"));
            }
            if (FEED == this)
            {
                arguments.add("--feed=127.0.0.1:" + instance.settings().ports().feed(0));
            }
            if (IDLE == this)
            {
                pids.forEach((name, pid) -> arguments.add("--pid=" + name + '=' + pid));
            }
        }
        arguments.addAll(options);
        return new ExchangeParts(SourceTree.find(), instance).benchCommand(mainClass, arguments);
    }
}
