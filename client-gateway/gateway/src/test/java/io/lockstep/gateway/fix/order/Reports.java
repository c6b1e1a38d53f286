package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.FixKey;
import quickfix.Group;
import quickfix.Message;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.lockstep.gateway.fix.FixClient.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The execution reports that one session has received. */
final class Reports
{
    /** What an account starts with. */
    static final Map<String, BigDecimal> FUNDS = Map.of("BTC", new BigDecimal(1_000), "USDT", new BigDecimal(100_000));

    private final List<Message> all = new ArrayList<>();
    private final FixClient client;

    Reports(final FixClient client)
    {
        this.client = client;
    }

    /** The next message, which must be the report of an event. */
    Message next(final String... fields)
    {
        final Message report = client.next("8", fields);
        all.add(report);
        return report;
    }

    /** Asserts that the drop copy has the same reports, field for field, and that no ExecID occurs twice. */
    void assertCopiedTo(final FixClient dropCopy)
    {
        for (final Message report : all)
        {
            Message copy = dropCopy.next();
            while ("N".equals(get(copy, 35)))
            {
                copy = dropCopy.next();
            }
            assertEquals(body(report), body(copy));
        }
        assertEquals(all.size(), all.stream().map((report) -> get(report, 17)).distinct().count());
    }

    private static String body(final Message message)
    {
        return FixClient.text(message).replaceAll("\\|(9|10|34|52|56)=[^|]*", "");
    }

    /** Asserts that the account has its initial funds, changed by exactly the reported fills and fees. */
    void assertBalances(final FixExchange exchange, final FixKey key)
    {
        final Map<String, BigDecimal> funds = new HashMap<>(FUNDS);
        final List<Message> fills = all.stream().filter((report) -> "F".equals(get(report, 150))).toList();
        assertFalse(fills.isEmpty());
        for (final Message fill : fills)
        {
            final BigDecimal bought = new BigDecimal(("1".equals(get(fill, 54)) ? "" : "-") + get(fill, 32));
            final Group fee = fill.getGroups(136).get(0);
            funds.merge("BTC", bought, BigDecimal::add);
            funds.merge("USDT", bought.multiply(new BigDecimal(get(fill, 31))), BigDecimal::subtract);
            funds.merge(get(fee, 138), new BigDecimal(get(fee, 137)), BigDecimal::subtract);
        }
        final String account = exchange.ok(key, "GET", "/api/v3/account", "");
        funds.forEach((asset, amount) ->
        {
            final Matcher balance =
                Pattern.compile("\"asset\":\"" + asset + "\",\"free\":\"([^\"]+)\",\"locked\":\"([^\"]+)\"")
                    .matcher(account);
            assertTrue(balance.find(), account);
            assertEquals(amount.setScale(8), new BigDecimal(balance.group(1)).add(new BigDecimal(balance.group(2))));
        });
    }
}
