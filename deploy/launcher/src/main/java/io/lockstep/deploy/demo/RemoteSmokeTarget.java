package io.lockstep.deploy.demo;

import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import io.lockstep.status.BridgeStatus;
import io.lockstep.tools.ApiKey;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The smoke test's view of an exchange that runs on other machines. Single-threaded.
 *
 * @param processes {@code host:port} of the status server of each node and of the bridge.
 * @param keys gives the API key with a permission.
 * @param stores throws a {@link CommandFailure} if this machine lacks the stores' settings.
 */
public record RemoteSmokeTarget(
    GatewayAddress gateway, List<String> processes, Function<String, ApiKey> keys, Supplier<StoreConnector> stores)
    implements SmokeTarget
{
    /** @param dir has the administrator's and the cashier's API key files. */
    public static Function<String, ApiKey> keysIn(final Path dir)
    {
        return (permission) -> ApiKey.read(dir.resolve("api-" + permission.toLowerCase(Locale.ROOT) + ".key"));
    }

    @Override
    public GatewayJsonClient http()
    {
        return new GatewayJsonClient(gateway);
    }

    @Override
    public ApiKey key(final String permission)
    {
        return keys.apply(permission);
    }

    @Override
    public Map<String, StatusPageClient.Answer> pages(final String path)
    {
        final Map<String, StatusPageClient.Answer> pages = new LinkedHashMap<>();
        processes.forEach((process) -> pages.put(process, StatusPageClient.get(URI.create("http://" + process), path)));
        pages.put(gateway.uri().toString(), StatusPageClient.get(gateway.uri(), path, gateway::secure));
        return pages;
    }

    @Override
    public String notReady()
    {
        return pages("/readyz").entrySet().stream().filter((page) -> 200 != page.getValue().code())
            .map((page) -> page.getKey() + " (" + page.getValue().body().strip() + ")")
            .collect(Collectors.joining(", "));
    }

    @Override
    public void checkStored(final CheckReporter checks, final Trade trade)
    {
        final long head = statuses().mapToLong((page) -> Json.number(page.get("eventSeq"))).max().orElse(0);
        final boolean isWritten = checks.eventually("the bridge reports every event up to " + head + " as stored", () ->
        {
            final long kafka = sinkSeq(BridgeStatus.KAFKA);
            final long cql = sinkSeq(BridgeStatus.CQL);
            return kafka >= head && cql >= head ? "" : "Kafka holds up to " + kafka + ", the database to " + cql;
        });
        if (isWritten)
        {
            read(checks, "row", () -> new StoredTradeCheck(checks, stores.get(), trade).checkRow());
            read(checks, "Kafka record", () -> new StoredTradeCheck(checks, stores.get(), trade).checkRecord());
        }
    }

    /**
     * Omits the check if this machine cannot read the store. That is not a failure of the exchange, because the bridge
     * has just written to the store.
     */
    private static void read(final CheckReporter checks, final String what, final Runnable check)
    {
        try
        {
            check.run();
        }
        catch (final CommandFailure | UnauthorizedException | TimeoutException | AuthenticationException |
            AuthorizationException ex)
        {
            checks.omit("the trade's " + what + ", which this machine cannot read: " + ex.getMessage());
        }
        catch (final KafkaException ex)
        {
            // The Kafka client reports an unresolvable broker name as a ConfigException.
            if (!(ex.getCause() instanceof ConfigException))
            {
                throw ex;
            }
            checks.omit("the trade's " + what + ", which this machine cannot read: " + ex.getCause().getMessage());
        }
    }

    private long sinkSeq(final String sink)
    {
        return statuses().mapToLong((page) -> new BridgeStatus(page).stage(sink).eventSeq())
            .max().orElse(Json.NO_NUMBER);
    }

    private Stream<Map<String, Object>> statuses()
    {
        return pages("/status").values().stream().map(StatusPageClient.Answer::fields);
    }
}
