package io.lockstep.deploy.command.admin;

import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.Locale;

/** How much of an asset all accounts can hold together. The core keeps that total in one long of minor units. */
record AssetCapacity(String code, int scale)
{
    /** A capacity below this many coins gets a warning, because many coins have a larger supply. */
    private static final BigDecimal SMALL = BigDecimal.valueOf(1_000_000_000);

    void print(final PrintWriter err)
    {
        err.println("all accounts together can hold at most " + amount());
    }

    void warnIfSmall(final PrintWriter err)
    {
        if (coins().compareTo(SMALL) < 0)
        {
            err.println("lockstep: warning: scale " + scale + " gives a small capacity. Deposits beyond a total of " +
                amount() + " are rejected, and the scale never changes. If that is too little, create the asset " +
                "under another code with fewer decimals; see docs/operating/back-office.md");
        }
    }

    private BigDecimal coins()
    {
        return BigDecimal.valueOf(Long.MAX_VALUE, scale);
    }

    private String amount()
    {
        return String.format(Locale.ROOT, "%,." + scale + "f %s", coins(), AdminPrinter.escape(code));
    }
}
