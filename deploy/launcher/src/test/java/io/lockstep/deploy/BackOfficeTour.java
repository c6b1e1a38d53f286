package io.lockstep.deploy;

import io.lockstep.json.Json;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the manual's {@code admin} examples on an empty exchange with stores, and checks their effects. */
final class BackOfficeTour
{
    private static final Path DOCS = Path.of("../../docs");
    private static final int INCOMPLETE = 5;

    private final Path instance;
    private final Path keys;

    /** The examples' key files go into {@code keys}. */
    BackOfficeTour(final Path instance, final Path keys)
    {
        this.instance = instance;
        this.keys = keys;
    }

    void run() throws IOException
    {
        for (final String page : List.of("operating/back-office.md", "start.md"))
        {
            final List<ManualCommands.Example> examples = ManualCommands.of(DOCS.resolve(page));
            assertTrue(examples.size() >= 9, page);
            examples.forEach((example) -> execute(example.exitCode(), example.arguments()));
        }
        final String life = admin(0, "order 1");
        assertTrue(life.matches("(?s).*CLOSED .* CANCELED by \\w+ with CancelOrder: customer called, .*"), life);
        assertEquals("none", admin(0, "withdrawals").strip());

        final Object waiting = ((List<?>)Json.parse(admin(0, "approvals --json"))).get(0);
        final String approve = "approve " + Json.asObject(waiting).get("approvalId") + " --key-file ";
        admin(1, approve + "anna.key");
        admin(1, approve + "carl.key");
        admin(0, approve + "ben.key");
        final String account = admin(0, "account 2001");
        assertTrue(account.matches("(?s).*EUR +29487.500000 +0.000000.*"), account);

        final String order = "request POST /api/v3/order symbol=ETH_EUR side=BUY type=LIMIT timeInForce=GTC " +
            "price=3000 --key-file customer.key ";
        admin(1, order + "quantity=100 newClientOrderId=bid-2");
        admin(0, order + "quantity=1 newClientOrderId=bid-2");
        admin(0, "freeze 2001 --reason again");
        final String frozen = admin(0, "order --account 2001 --client-order-id bid-2");
        assertTrue(frozen.matches(
            "(?s).*REJECTED .*INSUFFICIENT_BALANCE.*ACCEPTED.*CANCELED by \\w+ with UpdateAccount: again.*"), frozen);
        admin(6, "order 999");

        final String trail = admin(0, "audit --account 2001 --all --key-file carl.key");
        for (final String reason : List.of("application 558", "bank wire 17", "ticket 4711", "IBAN is invalid"))
        {
            assertTrue(trail.contains(reason), trail);
        }
        final String anna = Files.readString(keys.resolve("anna.key")).split(":")[0];
        final String shortAnna = anna.substring(0, 8) + "...";
        assertTrue(admin(0, "audit --by " + shortAnna).matches("(?s).* \\Q" + shortAnna + "\\E +AdjustBalance .*"));
        assertTrue(admin(0, "audit --command PutApiKey").contains(anna));
        assertTrue(admin(0, "keys --account 0").matches("(?s).*" + anna + "[^\n]*Anna, operations.*"));
        assertFalse(admin(0, "audit --all --json --key-file carl.key").contains(anna));

        final String customer = Files.readString(keys.resolve("customer.key")).split(":")[0];
        assertTrue(admin(0, "keys --account 2001").contains(customer));
        assertTrue(admin(0, "account --api-key " + customer).contains("SUSPENDED"));
        admin(0, "revoke-key " + customer);
        admin(6, "account --api-key " + customer);
    }

    private String admin(final int exitCode, final String line)
    {
        return execute(exitCode, List.of(("admin " + line).split(" ")));
    }

    /** Repeats a query while the store is behind. */
    private String execute(final int exitCode, final List<String> words)
    {
        final String[] arguments = Stream.concat(
            words.stream().map((word) -> word.endsWith(".key") ? keys.resolve(word).toString() : word),
            Stream.of("--dir", instance.toString())).toArray(String[]::new);
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (true)
        {
            final StringWriter out = new StringWriter();
            final StringWriter err = new StringWriter();
            final int actual = Lockstep.commandLine(arguments[0])
                .setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(arguments);
            if (INCOMPLETE != actual || System.nanoTime() - deadlineNs > 0)
            {
                System.out.println("$ " + String.join(" ", words) + System.lineSeparator() + out + err);
                assertEquals(exitCode, actual, words + ": " + out + err);
                return out.toString();
            }
        }
    }
}
