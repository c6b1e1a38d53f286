package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.settings.Rule;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gateway's key file, which only its owner may read. It holds the sealing keys and API keys. Below feature level 7
 * it has all API keys; from then on it has the keys to import into the cluster or to edit. Lookups are thread-safe.
 * Changes are serialized, and block until the file is fsynced; only then do they take effect.
 */
public final class ApiKeyFile
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ApiKeyFile.class);
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final Pattern NAME = Pattern.compile(
        "(?i:key)\\.(.+)\\." +
        "((?i)secret|ed25519|rsa|account|permissions|addresses|dialect|clientOrderIdRule|requireRouteSignature)");
    private static final Rule<Long> ACCOUNT = Rule.number(0, Long.MAX_VALUE, "");
    private static final Rule<Set<Permission>> PERMISSIONS =
        Rule.of("one or more of READ, TRADE, CASHIER, ADMIN, SUPPORT", ApiKeyFile::permissionsOf);
    private static final Rule<Credential> ED25519_KEY = Rule.of(
        "an Ed25519 public key in PEM, without its first and last line",
        (pem) -> PublicKeyCredential.of(KeyType.ED25519, pem));
    private static final Rule<Credential> RSA_KEY = Rule.of(
        "an RSA public key of 2048 to 4096 bits in PEM, without its first and last line",
        (pem) -> PublicKeyCredential.of(KeyType.RSA, pem));
    private static final Rule<AddressAllowList> ADDRESSES =
        Rule.of(AddressAllowList.RULE, (text) -> AddressAllowList.of(List.of(text.split(",", -1))));
    private static final Rule<Dialect> DIALECT =
        Rule.of(Dialect.CHOICES, (text) -> Dialect.named(text.toUpperCase(Locale.ROOT)));
    private static final Rule<Boolean> FLAG = Rule.of(
        "true or false", (text) -> Map.of("true", true, "false", false).get(text.toLowerCase(Locale.ROOT)));
    private static final String SEALING_KEYS = "sealing.keys";
    private static final String CLUSTER_KEY = "cluster.key";

    private final Path file;
    private final Map<String, ApiKey> keys = new ConcurrentHashMap<>();
    private final Map<KeyDigest, ApiKey> byDigest = new ConcurrentHashMap<>();
    private final List<Consumer<ApiKey>> voidListeners = new CopyOnWriteArrayList<>();
    private List<String> sealingKeys = List.of();
    private boolean isIgnored;
    private KeyFileJournal journal;
    private long modifiedTimeNs;

    private ApiKeyFile(final Path file)
    {
        this.file = file;
    }

    /** As {@link #load(Path, Path)}, with no other place for the journal. */
    public static ApiKeyFile load(final Path file) throws IOException
    {
        return load(file, file);
    }

    /**
     * Loads the keys. A missing file means no keys.
     *
     * @param modelFile the journal is kept beside it if it cannot be written beside the key file.
     * @throws SettingsException for an invalid line, which it names.
     * @throws IllegalArgumentException if the file is accessible to users other than its owner.
     */
    public static ApiKeyFile load(final Path file, final Path modelFile) throws IOException
    {
        final ApiKeyFile keyFile = new ApiKeyFile(file);
        keyFile.journal = new KeyFileJournal(Path.of(file + ".journal"), Path.of(modelFile + ".journal"));
        if (!Files.exists(file))
        {
            return keyFile;
        }
        if (!OWNER_ONLY.containsAll(Files.getPosixFilePermissions(file)))
        {
            throw new IllegalArgumentException(file + ": must be readable by its owner only (chmod 600)");
        }
        keyFile.modifiedTimeNs = Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS);
        return parse(keyFile, TextFile.read(file));
    }

    /** Returns the keys of a file that the gateway only reads. They have no journal. */
    static ApiKeyFile parse(final Path file, final byte[] content)
    {
        return parse(new ApiKeyFile(file), TextFile.decode(file.toString(), content));
    }

    private static ApiKeyFile parse(final ApiKeyFile keyFile, final TextFile text)
    {
        final Map<String, Map<String, PropertiesParser.Entry>> partsByKey = new TreeMap<>();
        for (final PropertiesParser.Entry entry : PropertiesParser.parse(text))
        {
            if (SEALING_KEYS.equalsIgnoreCase(entry.key()))
            {
                keyFile.sealingKeys = sealingKeysOf(entry);
                continue;
            }
            final Matcher name = NAME.matcher(entry.key());
            if (!name.matches())
            {
                throw entry.error("must be key.<apiKey>.secret, .ed25519, .rsa, .account, .permissions, " +
                    ".addresses, .dialect, .clientOrderIdRule or .requireRouteSignature; or " + SEALING_KEYS);
            }
            partsByKey.computeIfAbsent(name.group(1), (key) -> new HashMap<>())
                .put(name.group(2).toLowerCase(Locale.ROOT), entry);
        }
        partsByKey.forEach((key, parts) -> keyFile.put(keyOf(keyFile.file, key, parts)));
        return keyFile;
    }

    /** Returns an in-memory set of one key. It has no file, so keys cannot be added. */
    public static ApiKeyFile of(final ApiKey key)
    {
        final ApiKeyFile keys = new ApiKeyFile(null);
        keys.put(key);
        return keys;
    }

    /** The message never repeats the value, which is secret. */
    private static List<String> sealingKeysOf(final PropertiesParser.Entry entry)
    {
        final List<String> texts = Arrays.stream(entry.value().split(",", -1)).map(String::strip).toList();
        if (!texts.stream().allMatch((text) -> CLUSTER_KEY.equals(text) || text.matches("[A-Za-z0-9+/]{43}=")))
        {
            throw entry.error("must be a list whose entries are 32 bytes in Base64, or " + CLUSTER_KEY);
        }
        return texts;
    }

    /**
     * Returns the sealer for this file's sealing keys. The principal's secret is always added as the last of them, so
     * that there is a sealing key even if the file configures none.
     */
    public KeySealer sealer(final byte[] principalSecret)
    {
        return new KeySealer(Stream.concat(sealingKeys.stream(), Stream.of(CLUSTER_KEY))
            .map((text) -> CLUSTER_KEY.equals(text) ? principalSecret : Base64.getDecoder().decode(text)).toList());
    }

    /** Returns a copy that has the sealing keys, but no API key. Do not change it. */
    public ApiKeyFile withoutKeys()
    {
        final ApiKeyFile copy = new ApiKeyFile(null);
        copy.sealingKeys = sealingKeys;
        copy.isIgnored = true;
        return copy;
    }

    boolean isIgnored()
    {
        return isIgnored;
    }

    /** Null for keys that are only in memory, or ignored. */
    KeyFileJournal journal()
    {
        return journal;
    }

    /** The epoch time of the file's last change before it was loaded. */
    long modifiedTimeNs()
    {
        return modifiedTimeNs;
    }

    private void put(final ApiKey key)
    {
        keys.put(key.key(), key);
        byDigest.put(key.digest(), key);
    }

    private void remove(final String key)
    {
        final ApiKey removed = keys.remove(key);
        if (null != removed)
        {
            byDigest.remove(removed.digest());
        }
    }

    /** Returns null for an unknown key. */
    public ApiKey find(final KeyDigest digest)
    {
        return byDigest.get(digest);
    }

    /** A live view of the keys. */
    public Collection<ApiKey> unordered()
    {
        return Collections.unmodifiableCollection(keys.values());
    }

    /** Returns null for an unknown key. */
    public ApiKey find(final String key)
    {
        return keys.get(key);
    }

    public int size()
    {
        return keys.size();
    }

    /** All keys, sorted by name. */
    public List<ApiKey> all()
    {
        return List.copyOf(new TreeMap<>(keys).values());
    }

    /**
     * Durably adds a key, and returns its identifier.
     *
     * @throws IOException if the file could not be written; the key is then not added.
     */
    public synchronized String add(final ApiKey key) throws IOException
    {
        write(file, contentWith(Set.of(key.key()), List.of(key)), ".new");
        put(key);
        return key.key();
    }

    /**
     * Revokes a key. Returns false for an unknown key.
     *
     * @throws IOException if the file could not be written; the key then stays valid.
     */
    public boolean revoke(final String key) throws IOException
    {
        return change(key, (old) -> null);
    }

    /** Removes keys that the cluster has revoked. Several gateways may do so in one file at the same time. */
    public void drop(final Set<String> revoked) throws IOException
    {
        replace(revoked, List.of());
    }

    /** Removes and adds keys in one write, without notifying the listeners. */
    synchronized void replace(final Set<String> removed, final List<ApiKey> added) throws IOException
    {
        write(file, contentWith(removed, added), "." + ProcessHandle.current().pid() + ".new");
        removed.forEach(this::remove);
        added.forEach(this::put);
    }

    Path path()
    {
        return file;
    }

    /**
     * Replaces a key with the function's result; a null result removes the key. Returns false for an unknown key.
     *
     * @throws IOException if the file could not be written; the key is then unchanged.
     */
    public synchronized boolean change(final String name, final UnaryOperator<ApiKey> change) throws IOException
    {
        final ApiKey old = keys.get(name);
        if (null == old)
        {
            return false;
        }
        final ApiKey changed = change.apply(old);
        write(file, contentWith(Set.of(name), Stream.ofNullable(changed).toList()), ".new");
        if (null == changed)
        {
            remove(name);
        }
        else
        {
            put(changed);
        }
        voidListeners.forEach((listener) -> listener.accept(old));
        return true;
    }

    /**
     * Registers a listener that receives the old key after each revocation, rotation or change of options. It may be
     * called on any thread.
     */
    public void whenVoid(final Consumer<ApiKey> listener)
    {
        voidListeners.add(listener);
    }

    /** The name and secret of a new or rotated key, to be returned to its owner. */
    public record NewKey(String key, String secret)
    {
        @Override
        public String toString()
        {
            return "NewKey{" + key + '}';
        }
    }

    /**
     * Rereads the file, to preserve manual edits, and returns its content without the lines of {@code oldKeys}. The
     * lines of {@code added} are appended.
     */
    private byte[] contentWith(final Set<String> oldKeys, final List<ApiKey> added) throws IOException
    {
        if (!Files.exists(file))
        {
            final Map<String, ApiKey> all = new TreeMap<>(keys);
            all.keySet().removeAll(oldKeys);
            added.forEach((key) -> all.put(key.key(), key));
            final StringBuilder text = new StringBuilder("# API keys of the gateway: for its owner only\n");
            text.append(sealingKeys.isEmpty() ? "" : SEALING_KEYS + '=' + String.join(",", sealingKeys) + '\n');
            all.values().forEach((key) -> text.append(linesOf(key)));
            return text.toString().getBytes(StandardCharsets.UTF_8);
        }
        final byte[] present = Files.readAllBytes(file);
        final Charset charset = charsetOf(present);
        // ISO-8859-1 round-trips every byte, even invalid UTF-8.
        final Charset exact = StandardCharsets.UTF_8.equals(charset) ? StandardCharsets.ISO_8859_1 : charset;
        // Trim the blank lines that preceded the removed key.
        final byte[] rest = PropertiesParser.without(new String(present, exact), (name) -> isOf(oldKeys, name))
            .replaceFirst("\n{2,}$", "\n").getBytes(exact);
        if (PropertiesParser.parse(TextFile.decode(file.toString(), rest)).stream()
            .anyMatch((entry) -> isOf(oldKeys, entry.key())))
        {
            throw new IOException(
                file + ": cannot isolate the lines of key " + String.join(", ", oldKeys) + "; remove them by hand");
        }
        if (added.isEmpty())
        {
            return rest;
        }
        // The newline ends an unterminated last line. The blank line after it ends a backslash continuation.
        final byte[] lines =
            added.stream().map(ApiKeyFile::linesOf).collect(Collectors.joining("", "\n", "")).getBytes(charset);
        final byte[] content = Arrays.copyOf(rest, rest.length + lines.length);
        System.arraycopy(lines, 0, content, rest.length, lines.length);
        return content;
    }

    private static boolean isOf(final Set<String> keys, final String name)
    {
        final Matcher matcher = NAME.matcher(name);
        return matcher.matches() && keys.contains(matcher.group(1));
    }

    private Charset charsetOf(final byte[] present) throws IOException
    {
        try
        {
            return TextFile.decode(file.toString(), present).charset();
        }
        catch (final SettingsException ex)
        {
            throw new IOException(ex.getMessage(), ex);
        }
    }

    private static String linesOf(final ApiKey key)
    {
        final StringJoiner permissions = new StringJoiner(",");
        key.permissions().forEach((permission) -> permissions.add(permission.name()));
        final String prefix = "\nkey." + PropertiesParser.escape(key.key()).replaceAll("[=: ]", "\\\\$0");
        return prefix + '.' + key.type().propertyName() + '=' + PropertiesParser.escape(key.credential().text()) +
            prefix + ".account=" + key.accountId() +
            prefix + ".permissions=" + permissions +
            (key.addresses().texts().isEmpty() ? "" : prefix + ".addresses=" + key.addresses()) +
            (Dialect.IDEMPOTENT == key.dialect() ?
            "" : prefix + ".clientOrderIdRule=" + key.dialect()) +
            (key.requiresRouteSignature() ? prefix + ".requireRouteSignature=true" : "") + '\n';
    }

    /** Replaces the file atomically and fsyncs it. A symbolic link is followed, not replaced. */
    static void write(final Path file, final byte[] content, final String temporarySuffix) throws IOException
    {
        final Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        try
        {
            DurableFiles.writeSecret(target.resolveSibling(target.getFileName() + temporarySuffix), target, content);
        }
        catch (final UncheckedIOException ex)
        {
            throw ex.getCause();
        }
    }

    private static ApiKey keyOf(final Path file, final String key, final Map<String, PropertiesParser.Entry> parts)
    {
        return new ApiKey(
            key, credentialOf(file, key, parts),
            valueOf(parts.get("account"), ACCOUNT, ApiKey.NO_ACCOUNT),
            valueOf(parts.get("permissions"), PERMISSIONS, Set.of()),
            new KeyOptions(
            valueOf(parts.get("addresses"), ADDRESSES, AddressAllowList.ANYWHERE),
            dialectOf(parts),
            valueOf(parts.get("requireroutesignature"), FLAG, false)));
    }

    private static Dialect dialectOf(final Map<String, PropertiesParser.Entry> parts)
    {
        final Dialect old = valueOf(parts.get("clientorderidrule"), DIALECT, null);
        final Dialect dialect = valueOf(parts.get("dialect"), DIALECT, null == old ? Dialect.IDEMPOTENT : old);
        if (null != old && old != dialect)
        {
            throw parts.get("dialect").error("conflicts with clientOrderIdRule, which is its other name; keep one");
        }
        return dialect;
    }

    private static Credential credentialOf(
        final Path file, final String key, final Map<String, PropertiesParser.Entry> parts)
    {
        final List<KeyType> types =
            Arrays.stream(KeyType.values()).filter((type) -> parts.containsKey(type.propertyName())).toList();
        if (types.size() > 1)
        {
            throw parts.get(types.get(1).propertyName()).error(
                "conflicts with the key's " + types.get(0).propertyName() + "; a key has only one of the two");
        }
        if (!types.isEmpty() && KeyType.HMAC != types.get(0))
        {
            return (KeyType.RSA == types.get(0) ? RSA_KEY : ED25519_KEY).read(parts.get(types.get(0).propertyName()));
        }
        final PropertiesParser.Entry secret = parts.get(KeyType.HMAC.propertyName());
        if (null == secret)
        {
            throw new SettingsException("key." + key + ".secret: missing; it is required (" + file + ")");
        }
        if (secret.value().isEmpty())
        {
            throw secret.error("has no value; it is required");
        }
        if (secret.isDecorated())
        {
            LOGGER.warn(secret.error(
                "contains quotes, a space or a #, which are part of the secret; remove them unless intended")
                .getMessage());
        }
        return HmacSecret.of(secret.value());
    }

    private static <T> T valueOf(final PropertiesParser.Entry entry, final Rule<T> rule, final T otherwise)
    {
        return null == entry ? otherwise : rule.read(entry);
    }

    /** Returns null if any name is not a permission. */
    private static Set<Permission> permissionsOf(final String text)
    {
        final Set<Permission> permissions = EnumSet.noneOf(Permission.class);
        for (final String name : text.toUpperCase(Locale.ROOT).split(","))
        {
            final int count = permissions.size();
            for (final Permission permission : Permission.values())
            {
                if (Permission.SBE != permission && permission.name().equals(name.strip()))
                {
                    permissions.add(permission);
                }
            }
            if (!name.isBlank() && count == permissions.size())
            {
                return null;
            }
        }
        return permissions;
    }
}
