package io.lockstep.deploy.hosts;

import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.hosts.SecretRotator.Round;
import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import io.lockstep.restore.DurableFiles;
import io.lockstep.tools.ApiKey;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The part of a rotation that replaces the API keys of {@code cluster init}. A successor is added to the key file, and
 * the old key is deleted from it two rounds later, which revokes it. The admin API may have restricted or revoked a key
 * since its import, so the exchange's list counts, and not the file. Not thread-safe.
 */
final class StaffKeyRotator
{
    static final List<String> NAMES = List.of("api-admin", "api-cashier");
    /** The state key for a gateway URL that overrides the first gateway's address. */
    static final String URL = "url";

    private static final String NO_ACCOUNT = "0";
    private static final String OLD = ".old";
    private static final String NEW = ".new";
    private static final String LINES = ".lines";

    private final Instance instance;
    private final Map<String, String> state;
    private final long waitMs;

    /** @param waitMs how long a gateway may take to carry an edit of its key file to the cluster. */
    StaffKeyRotator(final Instance instance, final Map<String, String> state, final long waitMs)
    {
        this.instance = instance;
        this.state = state;
        this.waitMs = waitMs;
    }

    /** Says why a key cannot be replaced; empty if it can. */
    Optional<String> objectionTo(final String name)
    {
        final ClusterDescription cluster = cluster();
        if (!RoleSettings.of(cluster, cluster.hosts(Role.GATEWAY).get(0), Role.GATEWAY)
            .containsKey("api.keys.source.file"))
        {
            return Optional.of("no gateway imports " + instance.apiKeysFile());
        }
        for (final Path file : List.of(fileOf(name), adminFile()))
        {
            if (!Files.exists(file))
            {
                return Optional.of(file + " is missing");
            }
        }
        final String key = ApiKey.read(fileOf(name)).name();
        if (!linesOf(key).matcher(HostFiles.read(instance.apiKeysFile())).find())
        {
            return Optional.of(instance.apiKeysFile() + " lacks its lines");
        }
        final GatewayJsonClient.Reply keys = getKeys();
        if (HttpURLConnection.HTTP_UNAUTHORIZED == keys.code() || HttpURLConnection.HTTP_FORBIDDEN == keys.code())
        {
            return Optional.of("the exchange rejects " + adminFile() + " from this machine");
        }
        return find(keys, "apiKey", key).isEmpty() ? Optional.of("the exchange has revoked it") : Optional.empty();
    }

    /** Adds a successor with the key's present permissions and restrictions to the state. */
    void begin(final String name)
    {
        objectionTo(name).ifPresent((why) ->
        {
            throw new CommandFailure(name + " cannot be rotated, because " + why + "; use lockstep admin create-key");
        });
        final String old = ApiKey.read(fileOf(name)).name();
        final Map<String, Object> listed = find(getKeys(), "apiKey", old).orElseThrow();
        final ApiKey next = new Credentials().newApiKey();
        final String prefix = "key." + next.name() + ".";
        final String addresses = joined(listed.get("addresses"));
        state.put(name + OLD, old);
        state.put(name + NEW, next.name() + ":" + next.secret());
        state.put(name + LINES, prefix + "secret=" + next.secret() + "\n" +
            prefix + "account=" + NO_ACCOUNT + "\n" +
            prefix + "permissions=" + joined(listed.get("permissions")) + "\n" +
            (addresses.isEmpty() ? "" : prefix + "addresses=" + addresses + "\n") +
            prefix + "requireRouteSignature=" + listed.get("requireRouteSignature"));
    }

    /** Makes the files agree with a round. It can be repeated. */
    void writeKeys(final Round round)
    {
        for (final String name : chosen())
        {
            final ApiKey next = successorOf(name);
            String text = HostFiles.read(instance.apiKeysFile());
            if (!linesOf(next.name()).matcher(text).find())
            {
                text = text.stripTrailing() + "\n" + state.get(name + LINES) + "\n";
            }
            if (Round.RETIRE == round)
            {
                text = linesOf(state.get(name + OLD)).matcher(text).replaceAll("");
            }
            DurableFiles.writeSecret(instance.apiKeysFile(), text.getBytes(StandardCharsets.UTF_8));
            if (Round.ACCEPT != round)
            {
                next.write(fileOf(name));
            }
        }
    }

    /** @throws CommandFailure unless the exchange has done what the round asks, so that the next one is safe. */
    void requireInForce(final Round round)
    {
        for (final String name : chosen())
        {
            if (Round.RETIRE == round)
            {
                final String old = state.get(name + OLD);
                Await.require(waitMs, () -> find(getKeys(), "apiKey", old).isEmpty(), () -> "the old " + name +
                    " is still valid; run " + instance.command("admin revoke-key " + old) + ", and this command again");
            }
            else
            {
                requireUsable(name);
            }
        }
    }

    private void requireUsable(final String name)
    {
        final String key = successorOf(name).name();
        Await.require(waitMs, () -> find(getKeys(), "apiKey", key).isPresent(), () -> "the first gateway has not " +
            "imported the new " + name + ", so the old one stays valid; see its log, and run this command again");
        final Object shown = find(getKeys(), "apiKey", key).orElseThrow().get("name");
        find(get("approvals"), "key", shown).ifPresent((approval) ->
        {
            throw new CommandFailure("the new " + name + " waits for a second person, so the old one stays valid; " +
                "have an administrator run lockstep admin approve " + approval.get("approvalId") +
                ", and run this command again");
        });
    }

    private List<String> chosen()
    {
        return NAMES.stream().filter((name) -> state.containsKey(name + NEW)).toList();
    }

    private ApiKey successorOf(final String name)
    {
        final String[] parts = state.get(name + NEW).split(":");
        return new ApiKey(parts[0], parts[1]);
    }

    private GatewayJsonClient.Reply getKeys()
    {
        return get("api-keys", "accountId", NO_ACCOUNT);
    }

    private GatewayJsonClient.Reply get(final String route, final String... query)
    {
        return new GatewayJsonClient(url()).signed(ApiKey.read(adminFile()), "GET", "/api/v1/admin/" + route, query);
    }

    private Optional<Map<String, Object>> find(
        final GatewayJsonClient.Reply reply, final String field, final Object value)
    {
        if (HttpURLConnection.HTTP_OK != reply.code())
        {
            throw new CommandFailure("cannot read the staff's API keys at " + url().uri() + ": " + reply.body() +
                "\nThe gateway must be ready. The --url of cluster rotate names another");
        }
        return reply.list().stream().map(Json::asObject).filter((item) -> value.equals(item.get(field))).findAny();
    }

    private GatewayAddress url()
    {
        return Optional.ofNullable(state.get(URL)).map(URI::create).map(GatewayAddress::new)
            .orElseGet(() -> Deployment.of(instance).gateway());
    }

    private ClusterDescription cluster()
    {
        return ClusterDescription.in(instance.dir()).orElseThrow();
    }

    private Path adminFile()
    {
        return instance.apiKeyFile("ADMIN");
    }

    private Path fileOf(final String name)
    {
        return instance.apiKeysFile().resolveSibling(name + ".key");
    }

    private static Pattern linesOf(final String key)
    {
        return Pattern.compile("(?m)^[ \\t]*(?i:key)\\." + Pattern.quote(key) + "\\.\\w+[=: \\t].*\\R?");
    }

    private static String joined(final Object list)
    {
        return ((List<?>)list).stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
