package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.DurableFiles;
import java.io.File;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces secrets in the keys of a cluster, in rounds that {@code cluster apply} carries to the hosts. Any two
 * consecutive rounds work together. The state is saved before the key files follow it, so a crash loses nothing. Not
 * thread-safe.
 */
public final class SecretRotator
{
    /** The name by which a request selects the key with which the gateways seal the API keys. */
    private static final String SEALING = "sealing";
    private static final String WIREGUARD = ClusterDescription.WIREGUARD;
    private static final String GATEWAY = Role.GATEWAY.word();
    private static final List<String> OWN = List.of("node", GATEWAY, "bridge", "feed", "standby", "admin", "cashier");
    /** The entry of the sealing keys that stands for the gateway's secret. */
    private static final String DERIVED_SEALING_KEY = "cluster.key";
    private static final Pattern NEWER_FIELD = Pattern.compile("(?im)^\\s*principal\\.\\S+\\.(overlap|retired)\\b");
    private static final int SECRET_BYTES = 32;
    private static final long IMPORT_WAIT_MS = 60_000;

    private static final String ROUND = "round";
    private static final String KEEPS_OLD = "keep.old";
    private static final String ENDS_SBE_KEYS = "end.sbe.keys";
    private static final String OLD = "old.";
    private static final String NEW = "new.";
    private static final String TUNNEL = "tunnel.";

    private final Instance instance;
    private final Path stateFile;
    private final long importWaitMs;

    /** What the hosts do in a round. */
    enum Round
    {
        ACCEPT("the hosts learn the new secrets"),
        USE("the hosts use the new secrets, and still accept the old ones"),
        RETIRE("the nodes reject the old secrets");

        private final String words;

        Round(final String words)
        {
            this.words = words;
        }

        String title()
        {
            return "rotation, round " + (ordinal() + 1) + " of " + values().length + ": " + words;
        }
    }

    /**
     * What to replace.
     *
     * @param names principals, {@code sealing}, {@code api-admin}, {@code api-cashier} or {@code wireguard}; empty for
     *     all that the cluster has generated for itself.
     * @param keepsOld whether the last round waits for {@link #finish}.
     * @param endsSbeKeys whether the SBE keys that earlier secrets of the gateway have issued end too.
     * @param url of the first gateway; null for its address in the description.
     */
    public record Request(List<String> names, boolean keepsOld, boolean endsSbeKeys, URI url)
    {
    }

    public SecretRotator(final Path dir)
    {
        this(dir, IMPORT_WAIT_MS);
    }

    SecretRotator(final Path dir, final long importWaitMs)
    {
        this.importWaitMs = importWaitMs;
        instance = new Instance(dir);
        // Keep the state outside the keys folder. That folder is copied to a prepared site, which would keep writing
        // this round over later ones.
        stateFile = instance.dir().resolve("rotation.properties");
    }

    /**
     * @param out gets a line for each secret that a request for all leaves out.
     * @return the names.
     */
    public List<String> begin(final Request request, final Consumer<String> out)
    {
        if (!Files.exists(instance.dir().resolve(ClusterDescription.FILE)))
        {
            throw new UsageFailure("--dir: must be the directory of lockstep cluster init, but " + instance.dir() +
                " has no " + ClusterDescription.FILE);
        }
        if (round().isPresent())
        {
            throw new CommandFailure("a rotation is under way; complete it with " + instance.command("cluster apply") +
                (state().containsKey(KEEPS_OLD) ? ", after lockstep cluster rotate --finish" : ""));
        }
        final ClusterDescription cluster = ClusterDescription.in(instance.dir()).orElseThrow();
        cluster.debianPackage().map(DebCheck::requireComplete)
            .filter((release) -> release.isBefore(Release.FIRST_GUARDED)).ifPresent((release) ->
            {
                throw new CommandFailure("release " + release.version() + " takes one secret for each principal, so " +
                    "upgrade the cluster first");
            });
        final Map<String, String> principals = HostFiles.properties(instance.principalsFile());
        final Map<String, String> state = new TreeMap<>(Map.of(ROUND, Round.ACCEPT.name()));
        Optional.ofNullable(request.url()).ifPresent((url) -> state.put(StaffKeyRotator.URL, url.toString()));
        final List<String> chosen = new ArrayList<>(
            request.names().isEmpty() ? all(cluster, principals, staffKeys(state), out) : request.names());
        if (request.endsSbeKeys() && !chosen.contains(GATEWAY))
        {
            throw new UsageFailure("--end-sbe-keys: needs a new secret for " + GATEWAY + ", which issues them");
        }
        if (request.endsSbeKeys() && !chosen.contains(SEALING) && sealsWithAGatewaysSecret(principals))
        {
            chosen.add(SEALING);
        }
        for (final String name : chosen)
        {
            if (StaffKeyRotator.NAMES.contains(name))
            {
                staffKeys(state).begin(name);
            }
            else if (WIREGUARD.equals(name))
            {
                beginTunnel(cluster, state);
            }
            else
            {
                state.put(NEW + name, newSecret());
                state.put(OLD + name, SEALING.equals(name) ? "" : secretOf(name, principals));
            }
        }
        state.compute(KEEPS_OLD, (key, none) -> request.keepsOld() ? "true" : null);
        state.compute(ENDS_SBE_KEYS, (key, none) -> request.endsSbeKeys() ? "true" : null);
        save(state);
        return chosen;
    }

    private static List<String> all(
        final ClusterDescription cluster, final Map<String, String> principals, final StaffKeyRotator staffKeys,
        final Consumer<String> out)
    {
        final List<String> names =
            new ArrayList<>(OWN.stream().filter((id) -> principals.containsKey(key(id, "secret"))).toList());
        names.add(SEALING);
        for (final String name : StaffKeyRotator.NAMES)
        {
            staffKeys.objectionTo(name).ifPresentOrElse(
                (why) -> out.accept("warning: " + name + " is left out, because " + why), () -> names.add(name));
        }
        final List<String> customers = Stream.of(Audience.SBE_CLIENT, Audience.CONSUMER)
            .flatMap((kind) -> cluster.networks(kind).stream()).filter(cluster.tunnels()::containsKey).toList();
        if (!customers.isEmpty())
        {
            out.accept("warning: " + WIREGUARD + " is left out, because it would cut off " +
                String.join(", ", customers) + " until they have new files; name it to go ahead");
        }
        else if (!cluster.tunnels().isEmpty())
        {
            names.add(WIREGUARD);
        }
        return names;
    }

    private static void beginTunnel(final ClusterDescription cluster, final Map<String, String> state)
    {
        if (cluster.tunnels().isEmpty())
        {
            throw new UsageFailure("NAME: " + WIREGUARD + " needs a cluster with --wireguard");
        }
        cluster.tunnels().keySet().forEach((peer) -> state.put(TUNNEL + peer, WireGuard.newKey()));
    }

    /** The new private keys that are not in force yet, by peer. They wait until a round has reached all hosts. */
    Map<String, String> tunnelKeys()
    {
        final Map<String, String> state = state();
        final Map<String, String> keys = new TreeMap<>();
        state.keySet().stream().filter((key) -> key.startsWith(TUNNEL) && Round.USE.name().equals(state.get(ROUND)))
            .forEach((key) -> keys.put(key.substring(TUNNEL.length()), state.get(key)));
        return keys;
    }

    void completeTunnelKey(final String peer)
    {
        final Map<String, String> state = state();
        state.remove(TUNNEL + peer);
        save(state);
    }

    WireGuard tunnelOf(final ClusterDescription cluster)
    {
        return new WireGuard(cluster, instance.principalsFile().getParent());
    }

    private StaffKeyRotator staffKeys(final Map<String, String> state)
    {
        return new StaffKeyRotator(instance, state, importWaitMs);
    }

    private boolean sealsWithAGatewaysSecret(final Map<String, String> principals)
    {
        final String active =
            SealingKeys.in(HostFiles.read(instance.apiKeysFile())).stream().findFirst().orElse(DERIVED_SEALING_KEY);
        return DERIVED_SEALING_KEY.equals(active) || Stream.of("secret", "retired").anyMatch(
            (field) -> DescriptionReader.items(principals.getOrDefault(key(GATEWAY, field), "")).contains(active));
    }

    private String secretOf(final String id, final Map<String, String> principals)
    {
        if (!principals.containsKey(key(id, "secret")))
        {
            throw new UsageFailure("NAME: must be " + SEALING + ", " + String.join(", ", StaffKeyRotator.NAMES) + ", " +
                WIREGUARD + " or a principal of " + instance.principalsFile() + ", not " + id);
        }
        if (principals.containsKey(key(id, "overlap")))
        {
            throw new CommandFailure(key(id, "overlap") + ": " + id + " has two secrets already; remove this line " +
                "from " + instance.principalsFile() + " first");
        }
        return principals.get(key(id, "secret"));
    }

    /** Lets the next {@code cluster apply} go on to the last round. */
    public void finish()
    {
        final Map<String, String> state = state();
        if (null == state.remove(KEEPS_OLD))
        {
            throw new CommandFailure("no rotation with --keep-old is under way in " + instance.dir());
        }
        save(state);
    }

    Optional<Round> round()
    {
        return Optional.ofNullable(state().get(ROUND)).map(Round::valueOf);
    }

    /** Call it once all hosts have the present round. Returns whether another round has begun. */
    boolean advance()
    {
        final Map<String, String> state = state();
        final Round round = round().orElse(Round.RETIRE);
        staffKeys(state).requireInForce(round);
        if (Round.RETIRE == round)
        {
            DirectoryTree.delete(stateFile);
            return false;
        }
        if (Round.USE == round && state.containsKey(KEEPS_OLD))
        {
            return false;
        }
        state.put(ROUND, Round.values()[round.ordinal() + 1].name());
        save(state);
        return true;
    }

    /** Makes the key files agree with the saved round. It can be repeated. */
    void writeKeys()
    {
        final Map<String, String> state = state();
        round().ifPresent((round) ->
        {
            state.keySet().stream().filter((key) -> key.startsWith(NEW)).map((key) -> key.substring(NEW.length()))
                .filter((name) -> !SEALING.equals(name)).forEach((id) -> writePrincipal(id, round, state));
            writeSealingKeys(round, state);
            staffKeys(state).writeKeys(round);
        });
    }

    /** @throws CommandFailure if the release's nodes would reject the principals file. */
    static void requireReadable(final Path principalsFile, final Release release)
    {
        if (isRejected(principalsFile, release))
        {
            throw new CommandFailure("release " + release.version() + " rejects the fields overlap and retired in " +
                principalsFile + "; complete the rotation, and delete each line with .retired, which ends the SBE " +
                "keys from before it");
        }
    }

    /** @throws CommandFailure if a host keeps a release that would reject the principals file. */
    void requireReadableOn(final String host, final Release installed)
    {
        if (isRejected(instance.principalsFile(), installed))
        {
            throw new CommandFailure("no host was changed, because " + host + " has release " + installed.version() +
                ", which rejects the fields overlap and retired in " + instance.principalsFile() + "; to upgrade " +
                "it, add --package");
        }
    }

    private static boolean isRejected(final Path principalsFile, final Release release)
    {
        return release.isBefore(Release.FIRST_GUARDED) && NEWER_FIELD.matcher(HostFiles.read(principalsFile)).find();
    }

    private void writePrincipal(final String id, final Round round, final Map<String, String> state)
    {
        final String old = state.get(OLD + id);
        final String next = state.get(NEW + id);
        String text = HostFiles.read(instance.principalsFile());
        text = withValue(text, key(id, "secret"), Round.ACCEPT == round ? old : next);
        text = withValue(text, key(id, "overlap"), List.of(next, old, "").get(round.ordinal()));
        final Map<String, String> principals = HostFiles.parse(text);
        if (Round.RETIRE == round && principals.getOrDefault(key(id, "roles"), "").matches("(?i).*GATEWAY.*"))
        {
            final Stream<String> earlier =
                DescriptionReader.items(principals.getOrDefault(key(id, "retired"), "")).stream();
            text = withValue(text, key(id, "retired"), state.containsKey(ENDS_SBE_KEYS) ? "" :
                String.join(",", Stream.concat(earlier, Stream.of(old)).distinct().toList()));
        }
        write(instance.principalsFile(), text);
        if (Round.ACCEPT != round)
        {
            final File keys = instance.principalsFile().getParent().toFile();
            Stream.of(keys.listFiles((dir, name) -> name.endsWith(".key"))).map(File::toPath)
                .filter((file) -> HostFiles.read(file).contains(id + ":" + old))
                .forEach((file) -> write(file, HostFiles.read(file).replace(id + ":" + old, id + ":" + next)));
        }
    }

    /** No entry is removed, because backups and the log hold keys that were sealed with it. */
    private void writeSealingKeys(final Round round, final Map<String, String> state)
    {
        final String text = HostFiles.read(instance.apiKeysFile());
        final List<String> before = SealingKeys.in(text);
        final List<String> entries = new ArrayList<>(before.isEmpty() ? List.of(DERIVED_SEALING_KEY) : before);
        final String gateways = state.get(OLD + GATEWAY);
        if (null != gateways && entries.contains(DERIVED_SEALING_KEY) && !entries.contains(gateways))
        {
            // Store the gateway's old secret as an explicit entry, because the derived sealing key changes with that
            // secret.
            entries.add(entries.indexOf(DERIVED_SEALING_KEY), gateways);
        }
        final String next = state.get(NEW + SEALING);
        if (null != next)
        {
            entries.remove(next);
            entries.add(Round.ACCEPT == round ? entries.size() : 0, next);
        }
        if (entries.size() > 1 && !entries.equals(before))
        {
            write(instance.apiKeysFile(), SealingKeys.replace(text, entries));
        }
    }

    /** An empty value removes the line. A line that exists keeps its place, so a repetition gives the same text. */
    private static String withValue(final String text, final String key, final String value)
    {
        final Pattern line = Pattern.compile("(?m)^[ \\t]*" + Pattern.quote(key) + "[=: \\t].*\\R?");
        final String replacement = value.isEmpty() ? "" : key + "=" + value + "\n";
        if (line.matcher(text).find())
        {
            return line.matcher(text).replaceAll(Matcher.quoteReplacement(replacement));
        }
        return text.endsWith("\n") ? text + replacement : text + "\n" + replacement;
    }

    private static String key(final String id, final String field)
    {
        return "principal." + id + "." + field;
    }

    private static String newSecret()
    {
        final byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return Base64.getEncoder().encodeToString(secret);
    }

    private Map<String, String> state()
    {
        return HostFiles.properties(stateFile);
    }

    private void save(final Map<String, String> state)
    {
        write(stateFile, HostFiles.format("A rotation that is not complete yet. Do not copy this file.", state));
        writeKeys();
    }

    private static void write(final Path file, final String text)
    {
        DurableFiles.writeSecret(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
