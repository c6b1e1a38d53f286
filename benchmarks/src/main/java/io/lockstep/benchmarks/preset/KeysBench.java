package io.lockstep.benchmarks.preset;

import io.lockstep.benchmarks.load.EndpointOptions;
import io.lockstep.benchmarks.load.LoadClient;
import io.lockstep.benchmarks.load.OptionValidator;
import io.lockstep.benchmarks.load.Polling;
import io.lockstep.client.ApiKeyRequest;
import io.lockstep.client.ExchangeClient;
import io.lockstep.json.Json;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.SignedHttpClient;
import io.lockstep.tools.ToolException;
import io.lockstep.util.UncheckedIo;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;

/** Measures how the time to make an API key depends on the number of keys that exist. */
@Command(
    name = "load keys",
    sortOptions = false,
    description = "Time the creation of API keys over HTTP, one after another, at each number of keys. The keys in " +
        "between are stored over SBE, with random bytes as long as a sealed key. All stay in the exchange, and a " +
        "million take 8 GB of disk.")
public final class KeysBench implements Callable<Integer>
{
    private static final int MAX_KEYS = 2_000_000;
    private static final int BATCH_KEYS = 5_000;
    private static final int PROGRESS_KEYS = 100_000;
    /** The length of a sealed HMAC key. */
    private static final int SEALED_LENGTH = 167;
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(10);

    @Option(names = "--keys", paramLabel = "N", split = ",", defaultValue = "1000,1000000",
        description = "The numbers of keys at which to measure (default: ${DEFAULT-VALUE}).")
    private List<Integer> sizes;

    @Option(names = "--samples", paramLabel = "N", defaultValue = "500",
        description = "Keys to create for each measurement, and for the warm-up (default: ${DEFAULT-VALUE}).")
    private int samples;

    @Mixin
    private final EndpointOptions options = new EndpointOptions();

    @Spec
    private CommandSpec spec;

    private final Random random = new Random();
    private SignedHttpClient http;
    private int count;

    public static void main(final String[] args)
    {
        System.exit(LoadClient.runPreset(new KeysBench(), Map.of("--answer-timeout", "30"), args));
    }

    @Override
    public Integer call() throws IOException
    {
        final OptionValidator rules = new OptionValidator(spec.commandLine());
        sizes.forEach((size) -> rules.range("--keys", size, 1, MAX_KEYS));
        rules.range("--samples", samples, 1, MAX_KEYS);
        options.validateTimeout(rules);
        http = new SignedHttpClient(options.gatewayUrl, Duration.ofNanos(options.answerTimeoutNs()));
        create();
        for (final int size : new TreeSet<>(sizes))
        {
            awaitGateway(fill(size));
            final int before = count;
            final Histogram timesNs = create();
            System.out.printf(Locale.ROOT,
                "with %,d keys, a new key takes %.2f ms at the median, %.2f ms at p99, %.2f ms at most%n", before,
                timesNs.getValueAtPercentile(50) / 1e6, timesNs.getValueAtPercentile(99) / 1e6,
                timesNs.getMaxValue() / 1e6);
        }
        return 0;
    }

    private void awaitGateway(final long eventSeq)
    {
        if (!Polling.until(CATCH_UP_TIMEOUT.toNanos(), () ->
        {
            final Map<String, Object> status =
                Json.asObject(Json.parse(UncheckedIo.get(() -> http.get("/status", "")).body()));
            return Boolean.TRUE.equals(status.get("ready")) &&
                Json.number(Json.asObject(status.get("readModel")).get("eventSeq")) >= eventSeq;
        }))
        {
            throw new ToolException("timed out waiting for the gateway to catch up");
        }
    }

    private Histogram create() throws IOException
    {
        final ApiKey admin = ApiKey.read(options.adminKeyFile);
        final Histogram timesNs = new Histogram(3);
        for (int i = 0; i < samples; i++)
        {
            final long beginNs = System.nanoTime();
            // A unique reason keeps two requests in the same millisecond from being treated as duplicates.
            final SignedHttpClient.Response reply =
                http.postForm(admin, "/api/v1/admin/api-keys", "accountId=1&permissions=READ&reason=key-" + ++count);
            timesNs.recordValue(System.nanoTime() - beginNs);
            if (!reply.fields().containsKey("secret"))
            {
                throw new ToolException("the gateway made no key: " + reply);
            }
        }
        return timesNs;
    }

    /** Returns the eventSeq of the last event. */
    private long fill(final int size)
    {
        try (BlockingClient client = new BlockingClient(
            options.clientContext(), new BlockingClient.Options().sendTimeoutNs(options.answerTimeoutNs())))
        {
            while (count < size)
            {
                final int first = count;
                count = Math.min(size, (first / BATCH_KEYS + 1) * BATCH_KEYS);
                client.applyAll("key", count - first, (i) -> filler());
                if (0 == count % PROGRESS_KEYS)
                {
                    System.err.printf(Locale.ROOT, "  %,d of %,d keys%n", count, size);
                }
            }
            return client.send((exchange) -> exchange.queryBalances(1)).eventSeq();
        }
    }

    private ToLongFunction<ExchangeClient> filler()
    {
        final byte[] sealed = new byte[SEALED_LENGTH];
        random.nextBytes(sealed);
        final long digest = random.nextLong();
        final ApiKeyRequest request = new ApiKeyRequest().action(ApiKeyAction.CREATE)
            .digest(digest, random.nextLong()).name("filler-" + Long.toHexString(digest)).sealed(sealed);
        return (exchange) -> exchange.putApiKey(request);
    }
}
