package io.lockstep.benchmarks.load;

import picocli.CommandLine.Option;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** The options that watch the rest of the exchange during a load. */
final class WatchOptions
{
    @Option(names = "--hold", arity = "0..1", fallbackValue = "600", paramLabel = "S",
        description = "Check that --rate is held for S seconds, 600 if omitted: p99 under 100 ms, no reject or " +
            "unknown outcome, no growing lag, and a snapshot within the run. With --rows, trade rows must be under " +
            "1 s old at p99. With --find-max, find the highest such rate; --plot then draws latency against " +
            "rate.")
    Long holdS;

    @Option(names = "--probe", defaultValue = "20", paramLabel = "S",
        description = "Measured time of the short runs that narrow --find-max --hold (default: ${DEFAULT-VALUE}).")
    long probeS;

    @Option(names = "--lag",
        description = "Also measure how far gateway, followers and bridge lag, and when the gateway has recovered. " +
            "A backlog of over a second is not sent after the measured time.")
    boolean isTimingLag;

    @Option(names = "--bystander",
        description = "As --lag, and also time another customer's orders and cancels over SBE and HTTP.")
    boolean hasBystander;

    @Option(names = "--recovery-timeout", defaultValue = "120", paramLabel = "S",
        description = "Longest wait for lags and bystander to be normal, before and after a run (default: " +
            "${DEFAULT-VALUE}).")
    long recoveryTimeoutS;

    @Option(names = "--node-urls", split = ",", paramLabel = "URL",
        defaultValue = "http://127.0.0.1:20006,http://127.0.0.1:20106,http://127.0.0.1:20206",
        description = "Status servers of the nodes, for --lag (default: ${DEFAULT-VALUE}).")
    List<URI> nodeUrls;

    @Option(names = "--snapshot-trigger", paramLabel = "FILE",
        description = "A node's file take-snapshot, which --hold creates; once for each node (default: take the " +
            "snapshot yourself).")
    List<Path> snapshotTriggers = List.of();

    /**
     * Whether the exchange runs with the tuning overlay. The launcher passes it in, because no status page reports it.
     */
    @Option(names = "--has-overlay", hidden = true, defaultValue = "unknown")
    String overlay;

    boolean isHolding()
    {
        return null != holdS;
    }

    boolean isWatching()
    {
        return isTimingLag || hasBystander || isHolding();
    }

    void validate(final OptionValidator rules, final LoadOptions options)
    {
        if (isHolding())
        {
            rules.range("--hold", holdS, 1, 86_400);
            rules.require(!rules.isGiven("--duration"), "--duration", "cannot go with --hold; see --probe");
        }
        rules.range("--probe", probeS, 1, 86_400);
        rules.range("--recovery-timeout", recoveryTimeoutS, 1, 3_600);
        if (isWatching())
        {
            nodeUrls.forEach((url) -> rules.url(url, "--node-urls"));
            rules.url(options.gatewayUrl, "--gateway-url");
            rules.url(options.bridgeUrl, "--bridge-url");
            rules.require(snapshotTriggers.isEmpty() || snapshotTriggers.size() == nodeUrls.size(),
                "--snapshot-trigger", "must name " + nodeUrls.size() + " files, not " + snapshotTriggers.size());
        }
        if (hasBystander)
        {
            rules.require(null != options.clusterKeyFile, "--cluster-key-file", "must be given for --bystander");
            rules.require(null != options.adminKeyFile, "--admin-key-file", "must be given for --bystander");
            rules.require(null != options.cashierKeyFile, "--cashier-key-file", "must be given for --bystander");
        }
    }
}
