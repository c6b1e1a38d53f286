package io.lockstep.deploy.command.bots;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@code bad-day} command: has the gateway inject faults for one API key, and prints its report. */
@Command(
    name = "bad-day",
    description = "Inject faults for one API key, and report what its bot did wrong. It needs up --testing.")
public final class BadDayCommand extends BaseCommand
{
    private static final String PATH = "/api/v1/admin/bad-days";
    private static final String KEY_HELP = "The bot's API key, or its key file.";
    private static final String OPTIONAL_KEY_HELP = KEY_HELP + " Needed if several keys have had a bad day.";
    private static final int NOT_TESTING = 403;

    @Command(name = "start", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start a bad day. It replaces the report of the key's last one.",
        footer = {
            "",
            "Faults, each with its default N:",
            "  delay:20  429:50  418:200  clock:200          one in N requests",
            "  503-placed:10  503-lost:10  halt:50           one in N new orders",
            "  closed-user-stream:20                         one in N account events",
            "  closed-market-stream:1000  depth-gap:100      one in N market messages",
            "503, closed-stream and all stand for several."})
    int start(
        @Mixin final InstanceOption instanceOption,
        @Option(names = "--key", paramLabel = "KEY|FILE", required = true, description = KEY_HELP) final String key,
        @Option(names = "--seed", paramLabel = "N",
        description = "The same seed gives the same faults. Default: 1") final String seed,
        @Option(names = "--faults", paramLabel = "NAME[:N],...",
        description = "The faults, and how rare each is. Default: all") final String faults,
        @Option(names = "--max-seconds", paramLabel = "S",
        description = "The longest delay, ban, clock skew or halt. Default: 10") final String maxSeconds,
        @Option(names = "--keyless", paramLabel = "auto|none|IP,...",
        description = "The addresses whose requests and streams without a key count as the bot's. auto (default): " +
        "those that this key uses, and no other key.") final String keyless)
    {
        final Instance instance = instanceOption.instance();
        final Map<String, Object> day = call(instance, "POST",
            "apiKey", nameOf(key), "seed", seed, "faults", faults, "maxSeconds", maxSeconds, "keyless", keyless);
        final PrintWriter out = out();
        new BadDayPrinter(day, out).printPlan();
        out.println("next      run the bot, then: " + instance.command("bad-day end"));
        out.flush();
        return ExitCode.OK;
    }

    @Command(name = "end", mixinStandardHelpOptions = true,
        description = "Stop injecting faults. The audit goes on, so that the bot can finish its recovery.")
    int end(
        @Mixin final InstanceOption instanceOption,
        @Option(names = "--key", paramLabel = "KEY|FILE", description = OPTIONAL_KEY_HELP) final String key)
    {
        final Instance instance = instanceOption.instance();
        final Map<String, Object> day = call(instance, "DELETE", "apiKey", nameOf(key));
        out().println("the bad day of account " + day.get("accountId") +
            " has ended; see what the bot did: " + instance.command("bad-day report"));
        return ExitCode.OK;
    }

    @Command(name = "report", mixinStandardHelpOptions = true, sortOptions = false,
        description = "List the injected faults and the bot's mistakes: orders doubled, orders forgotten, requests " +
        "during a ban.",
        footer = {"", "Exit codes: 0 no mistake, 1 a mistake, 2 no verdict: there is no report, or no fault was " +
            "injected."})
    int report(
        @Mixin final InstanceOption instanceOption,
        @Option(names = "--key", paramLabel = "KEY|FILE", description = OPTIONAL_KEY_HELP) final String key,
        @Option(names = "--json", description = "Print the report as JSON.") final boolean isJson)
    {
        final Map<String, Object> report;
        try
        {
            report = call(instanceOption.instance(), "GET", "apiKey", nameOf(key));
        }
        catch (final CommandFailure ex)
        {
            err().println("lockstep: " + ex.getMessage());
            return BadDayPrinter.NO_VERDICT;
        }
        final PrintWriter out = out();
        final BadDayPrinter printer = new BadDayPrinter(report, out);
        if (isJson)
        {
            out.println(Json.write(report));
        }
        else
        {
            printer.printReport();
        }
        out.flush();
        return printer.exitCode();
    }

    /** An API key has only letters and digits, so anything else is a file. */
    private static String nameOf(final String key)
    {
        if (null == key || key.matches("[A-Za-z0-9]+") && !Files.isRegularFile(Path.of(key)))
        {
            return key;
        }
        if (key.contains(":") && !Files.exists(Path.of(key)))
        {
            throw new CommandFailure("--key takes the API key without its secret, or the key's file");
        }
        return read(Path.of(key)).name();
    }

    private static ApiKey read(final Path file)
    {
        try
        {
            return ApiKey.read(file);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new CommandFailure(ex.getMessage(), ex);
        }
    }

    /** @param params alternating names and values. A null value is left out. */
    private static Map<String, Object> call(final Instance instance, final String method, final String... params)
    {
        final List<String> given = new ArrayList<>();
        for (int i = 0; i < params.length; i += 2)
        {
            if (null != params[i + 1])
            {
                given.addAll(List.of(params[i], params[i + 1]));
            }
        }
        final GatewayJsonClient.Reply reply = new GatewayJsonClient(instance.settings().ports().gateway())
            .signed(read(instance.apiKeyFile("ADMIN")), method, PATH, given.toArray(String[]::new));
        return switch (reply.code())
        {
            case 200 -> reply.json();
            case 0 -> throw new CommandFailure(
                "the gateway does not answer; " + instance.adviceToStart("up --testing"));
            case NOT_TESTING -> throw new CommandFailure("this exchange was not started for testing, so it has no " +
                "bad days. If it holds no real money: " + instance.command("down") + " && " +
                instance.command("up --testing"));
            default -> throw new CommandFailure(reply.json().getOrDefault("detail", reply.body()).toString()
                .replaceFirst("^apiKey:", "--key:").replaceFirst("^maxSeconds:", "--max-seconds:")
                .replaceFirst("^(seed|faults|keyless):", "--$1:"));
        };
    }
}
