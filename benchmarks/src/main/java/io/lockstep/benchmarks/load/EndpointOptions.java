package io.lockstep.benchmarks.load;

import io.lockstep.client.ExchangeClient;
import picocli.CommandLine.Option;

import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The addresses and keys with which the load client and its presets reach an exchange. The launcher passes them. */
public class EndpointOptions
{
    private static final int MAX_IN_FLIGHT = 65_536;

    @Option(names = "--cluster-ingress",
        defaultValue = "0=127.0.0.1:20002,1=127.0.0.1:20102,2=127.0.0.1:20202", paramLabel = "ID=HOST:PORT,...",
        description = "Ingress endpoints of the nodes (default: ${DEFAULT-VALUE}).")
    String clusterIngress;

    @Option(names = "--cluster-archives",
        defaultValue = "127.0.0.1:20001,127.0.0.1:20101,127.0.0.1:20201", paramLabel = "HOST:PORT,...",
        description = "Archive endpoints of the nodes, for --rows over HTTP (default: ${DEFAULT-VALUE}).")
    String clusterArchives;

    @Option(names = "--cluster-key-file", paramLabel = "FILE",
        description = "Key of a principal with the roles GATEWAY, CASHIER, ADMIN for SBE; BRIDGE for --rows over HTTP.")
    Path clusterKeyFile;

    @Option(names = "--aeron-dir", paramLabel = "DIR",
        description = "Directory of a running media driver (default: a driver of its own).")
    String aeronDir;

    @Option(names = "--gateway-url", defaultValue = "http://127.0.0.1:3001", paramLabel = "URL",
        description = "Base URL of the gateway (default: ${DEFAULT-VALUE}).")
    public URI gatewayUrl;

    @Option(names = "--fix-port", paramLabel = "PORT",
        description = "The gateway's FIX order entry port, on the host of --gateway-url; for FIX.")
    public int fixPort;

    @Option(names = "--fix-certificate", paramLabel = "FILE",
        description = "PEM certificate to trust on that port (default: no TLS).")
    public Path fixCertificateFile;

    @Option(names = "--admin-key-file", paramLabel = "FILE",
        description = "API key with ADMIN, one line key:secret; for HTTP.")
    public Path adminKeyFile;

    @Option(names = "--cashier-key-file", paramLabel = "FILE",
        description = "API key with CASHIER, one line key:secret; for HTTP.")
    public Path cashierKeyFile;

    @Option(names = "--api-keys-file", paramLabel = "FILE",
        description = "The gateway's key file, to reuse the accounts' keys that it has; missing keys are created.")
    Path apiKeysFile;

    @Option(names = "--bridge-url", defaultValue = "http://127.0.0.1:3011", paramLabel = "URL",
        description = "The settlement bridge, for --rows, --lag and --find-max (default: ${DEFAULT-VALUE}).")
    URI bridgeUrl;

    @Option(names = "--answer-timeout", defaultValue = "10", paramLabel = "S",
        description = "Response timeout (default: ${DEFAULT-VALUE}).")
    long answerTimeoutS;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    boolean isHelp;

    public void validateTimeout(final OptionValidator rules)
    {
        rules.range("--answer-timeout", answerTimeoutS, 1, 600);
    }

    public long answerTimeoutNs()
    {
        return TimeUnit.SECONDS.toNanos(answerTimeoutS);
    }

    /** Returns a new SBE client configuration, without a listener. */
    public ExchangeClient.Context clientContext()
    {
        return new ExchangeClient.Context()
            .ingressEndpoints(clusterIngress)
            .aeronDirectoryName(aeronDir)
            .keyFile(clusterKeyFile)
            .replyTimeoutNs(answerTimeoutNs())
            .maxInFlight(MAX_IN_FLIGHT);
    }
}
