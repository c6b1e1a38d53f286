package io.lockstep.benchmarks.load;

import picocli.CommandLine.Option;

/** The options that choose the load's orders. */
final class FlowOptions
{
    /** Who sends which orders. */
    enum Flow
    {
        /** All accounts in turn, in one market, at fixed prices. */
        plain,
        /** See {@link RealisticMarkets}. */
        realistic
    }

    private static final int REALISTIC_ACCOUNTS = 10_000;

    @Option(names = "--flow", paramLabel = "plain|realistic",
        description = "realistic has 20 busy makers, 10000 accounts, many markets, and random prices and ids; it " +
            "needs SBE (default: plain, but realistic with --hold).")
    Flow flow;

    @Option(names = "--markets", defaultValue = "50", paramLabel = "N",
        description = "Markets of the realistic flow (default: ${DEFAULT-VALUE}).")
    int markets;

    @Option(names = "--open-orders", defaultValue = "0", paramLabel = "N",
        description = "Orders that stay open in the markets of the realistic flow until the load ends (default: " +
            "${DEFAULT-VALUE}).")
    int openOrders;

    boolean isRealistic()
    {
        return Flow.realistic == flow;
    }

    /** Applies the defaults that depend on other options. Call it before {@link LoadOptions#validate}. */
    void validate(final OptionValidator rules, final LoadOptions options, final boolean isHolding)
    {
        final boolean isSbe = LoadOptions.Transport.sbe == options.transport;
        if (null == flow)
        {
            flow = isHolding && isSbe ? Flow.realistic : Flow.plain;
        }
        rules.range("--markets", markets, 1, RealisticMarkets.MAX_MARKETS);
        rules.range("--open-orders", openOrders, 0, 10_000_000);
        rules.require(isRealistic() || 0 == openOrders, "--open-orders", "needs --flow realistic");
        if (isRealistic())
        {
            rules.require(isSbe, "--flow", "realistic needs --transport sbe, not " + options.transport);
            options.accounts = null == options.accounts ? REALISTIC_ACCOUNTS : options.accounts;
            rules.range("--accounts", options.accounts, RealisticMarkets.MAKERS + markets, 1_000_000);
        }
    }
}
