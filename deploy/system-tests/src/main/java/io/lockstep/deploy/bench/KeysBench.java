package io.lockstep.deploy.bench;

import io.lockstep.client.ApiKeyRequest;
import io.lockstep.client.ExchangeClient;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.command.measure.BenchCommand.KeysOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.BlockingClient;
import picocli.CommandLine.Model.CommandSpec;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/** Measures how the time to make an API key depends on the number of keys that exist. */
public final class KeysBench extends ExchangeBench
{
    private static final int MAX_KEYS = 2_000_000;
    private static final int BATCH_KEYS = 5_000;
    private static final int PROGRESS_KEYS = 100_000;
    /** The length of a sealed HMAC key. */
    private static final int SEALED_LENGTH = 167;

    private final KeysOptions options;
    private final Random random = new Random(1);
    private int count;

    public KeysBench(final CommandSpec spec, final KeysOptions options)
    {
        super(spec, "keys");
        this.options = options;
    }

    @Override
    public int getAsInt()
    {
        options.sizes().forEach((size) -> requireRange("--keys", size, MAX_KEYS));
        requireRange("--samples", options.samples(), MAX_KEYS);
        withExchange(InstanceSettings.Profile.FAST, this::run);
        return 0;
    }

    private boolean run(final LocalExchange exchange)
    {
        exchange.up(Set.of(Instance.node(0), Instance.node(1), Instance.node(2), Instance.GATEWAY));
        final GatewayJsonClient http = new GatewayJsonClient(instance.settings().ports().gateway());
        create(http);
        for (final int size : new TreeSet<>(options.sizes()))
        {
            final long eventSeq = fill(size);
            Await.require(Await.TIMEOUT_MS, () -> isAt(http, eventSeq),
                () -> "timed out waiting for the gateway to catch up");
            final int before = count;
            final long[] durationsNs = create(http);
            print("with %,d keys, a new key takes %.2f ms at the median, %.2f ms at p99, %.2f ms at most",
                before, durationsNs[options.samples() / 2] / 1e6, durationsNs[(int)(options.samples() * 0.99)] / 1e6,
                durationsNs[options.samples() - 1] / 1e6);
        }
        return true;
    }

    private static boolean isAt(final GatewayJsonClient http, final long eventSeq)
    {
        final Map<String, Object> status = http.open("/status").json();
        return Boolean.TRUE.equals(status.get("ready")) &&
            Json.number(Json.asObject(status.get("readModel")).get("eventSeq")) >= eventSeq;
    }

    /** Returns the sorted durations. */
    private long[] create(final GatewayJsonClient http)
    {
        final ApiKey admin = ApiKey.read(instance.apiKeyFile("ADMIN"));
        final long[] durationsNs = new long[options.samples()];
        for (int i = 0; i < options.samples(); i++)
        {
            final long beginNs = System.nanoTime();
            // The reason keeps two requests of one millisecond from being copies.
            final GatewayJsonClient.Reply reply = http.signed(admin, "POST", "/api/v1/admin/api-keys",
                "accountId", "1", "permissions", "READ", "reason", "key " + ++count);
            durationsNs[i] = System.nanoTime() - beginNs;
            if (!reply.json().containsKey("secret"))
            {
                throw new CommandFailure("the gateway made no key: " + reply);
            }
        }
        Arrays.sort(durationsNs);
        return durationsNs;
    }

    /** Returns the eventSeq of the last event. */
    private long fill(final int size)
    {
        try (BlockingClient client = ClusterClients.connect(instance, "admin"))
        {
            while (count < size)
            {
                final int first = count;
                count = Math.min(size, (first / BATCH_KEYS + 1) * BATCH_KEYS);
                client.applyAll("key", count - first, (i) -> filler(first + i));
                if (0 == count % PROGRESS_KEYS)
                {
                    spec.commandLine().getErr().printf(Locale.ROOT, "  %,d of %,d keys%n", count, size).flush();
                }
            }
            return client.send((exchange) -> exchange.queryBalances(1)).eventSeq();
        }
    }

    private ToLongFunction<ExchangeClient> filler(final int number)
    {
        final byte[] sealed = new byte[SEALED_LENGTH];
        random.nextBytes(sealed);
        final ApiKeyRequest request = new ApiKeyRequest().action(ApiKeyAction.CREATE)
            .digest(random.nextLong(), random.nextLong()).name("filler-" + number).sealed(sealed);
        return (exchange) -> exchange.putApiKey(request);
    }
}
