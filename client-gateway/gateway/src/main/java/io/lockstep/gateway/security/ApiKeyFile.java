package io.lockstep.gateway.security;

import io.lockstep.settings.PropertiesText;
import io.lockstep.settings.Rule;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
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
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The API keys of the gateway and the file that holds them, readable by its owner only. Look-ups may come from any
 * thread. A change is written to the file before it counts, one at a time, and blocks while it is.
 */
public final class ApiKeyFile
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ApiKeyFile.class);
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");
    private static final Pattern NAME = Pattern.compile(
        "(?i:key)\\.(.+)\\.((?i)secret|ed25519|account|permissions|addresses|clientOrderIdRule|requireRouteSignature)");
    private static final Rule<Long> ACCOUNT = Rule.number(0, Long.MAX_VALUE, "");
    private static final Rule<Set<Permission>> PERMISSIONS =
        Rule.of("one or more of READ, TRADE, CASHIER, ADMIN", ApiKeyFile::permissionsOf);
    private static final Rule<Ed25519Key> PUBLIC_KEY =
        Rule.of("an Ed25519 public key in PEM, without its first and last line", Ed25519Key::of);
    private static final Rule<AddressList> ADDRESSES =
        Rule.of(AddressList.RULE, (text) -> AddressList.of(List.of(text.split(",", -1))));
    private static final Rule<ClientOrderIdRule> ID_RULE =
        Rule.of(ClientOrderIdRule.CHOICES, (text) -> ClientOrderIdRule.named(text.toUpperCase(Locale.ROOT)));
    private static final Rule<Boolean> FLAG = Rule.of(
        "true or false", (text) -> Map.of("true", true, "false", false).get(text.toLowerCase(Locale.ROOT)));
    private static final char[] ALPHABET =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789".toCharArray();
    private static final int KEY_LENGTH = 64;

    private final Path file;
    private final Map<String, ApiKey> keys = new ConcurrentHashMap<>();
    private final SecureRandom random = new SecureRandom();

    private final List<Consumer<ApiKey>> voidListeners = new CopyOnWriteArrayList<>();

    private ApiKeyFile(final Path file)
    {
        this.file = file;
    }

    /**
     * Read the keys; a file that does not exist yet has none.
     *
     * @param file that holds them.
     * @return the keys.
     * @throws IOException       if it cannot be read.
     * @throws SettingsException that names the line that is wrong, or if others than the owner may read the file.
     */
    public static ApiKeyFile load(final Path file) throws IOException
    {
        final ApiKeyFile keyFile = new ApiKeyFile(file);
        if (!Files.exists(file))
        {
            return keyFile;
        }
        if (!OWNER_ONLY.containsAll(Files.getPosixFilePermissions(file)))
        {
            throw new IllegalArgumentException(file + ": must be readable by its owner only (chmod 600)");
        }
        final Map<String, Map<String, PropertiesText.Entry>> partsByKey = new TreeMap<>();
        for (final PropertiesText.Entry entry : PropertiesText.parse(TextFile.read(file)))
        {
            final Matcher name = NAME.matcher(entry.key());
            if (!name.matches())
            {
                throw entry.refusal("must be key.<apiKey>.secret, .ed25519, .account, .permissions, .addresses, " +
                    ".clientOrderIdRule or .requireRouteSignature");
            }
            partsByKey.computeIfAbsent(name.group(1), (key) -> new HashMap<>())
                .put(name.group(2).toLowerCase(Locale.ROOT), entry);
        }
        partsByKey.forEach((key, parts) -> keyFile.keys.put(key, keyOf(file, key, parts)));
        return keyFile;
    }

    /**
     * A key that is in no file; none can be created beside it.
     *
     * @param key to know.
     * @return the key.
     */
    public static ApiKeyFile of(final ApiKey key)
    {
        final ApiKeyFile keys = new ApiKeyFile(null);
        keys.keys.put(key.key(), key);
        return keys;
    }

    /**
     * Find a key.
     *
     * @param key that a request names.
     * @return the key, or null.
     */
    public ApiKey find(final String key)
    {
        return keys.get(key);
    }

    /**
     * How many keys there are.
     *
     * @return the number.
     */
    public int size()
    {
        return keys.size();
    }

    /**
     * All keys.
     *
     * @return them, by name.
     */
    public List<ApiKey> all()
    {
        return List.copyOf(new TreeMap<>(keys).values());
    }

    /**
     * Make a new key and write it down. When this returns the key survives a crash.
     *
     * @param accountId   whose it is, or {@link ApiKey#NO_ACCOUNT}.
     * @param permissions what it may do.
     * @param options     of the key.
     * @return its name and secret; the only time the secret is shown.
     * @throws IOException if it could not be written; then there is no such key.
     */
    public NewKey create(final long accountId, final Set<Permission> permissions, final KeyOptions options)
        throws IOException
    {
        final String secret = randomText();
        return new NewKey(add(HmacSecret.of(secret), accountId, permissions, options), secret);
    }

    /**
     * Make a new key for somebody who has a key pair, and write it down.
     *
     * @param publicKey   Ed25519, in PEM.
     * @param accountId   whose it is, or {@link ApiKey#NO_ACCOUNT}.
     * @param permissions what it may do.
     * @param options     of the key.
     * @return its name; null when the public key is none.
     * @throws IOException if it could not be written; then there is no such key.
     */
    public String create(
        final String publicKey, final long accountId, final Set<Permission> permissions, final KeyOptions options)
        throws IOException
    {
        final Ed25519Key credential = Ed25519Key.of(publicKey);
        return null == credential ? null : add(credential, accountId, permissions, options);
    }

    private synchronized String add(
        final Credential credential,
        final long accountId,
        final Set<Permission> permissions,
        final KeyOptions options) throws IOException
    {
        final ApiKey created = new ApiKey(randomText(), credential, accountId, permissions, options);
        write(contentWith(created.key(), created));
        keys.put(created.key(), created);
        return created.key();
    }

    /**
     * Give a key another secret. The one that it has is no good from then on.
     *
     * @param key name of it.
     * @return the new secret, the only time that it is shown; null when there is no such key.
     * @throws IOException if it could not be written; then nothing has changed.
     */
    public NewKey rotate(final String key) throws IOException
    {
        final String secret = randomText();
        return change(key, (old) -> old.with(HmacSecret.of(secret))) ? new NewKey(key, secret) : null;
    }

    /**
     * Give a key another public key. What was signed with the one that it has is no good from then on.
     *
     * @param key       name of it.
     * @param publicKey Ed25519, in PEM.
     * @return false when there is no such key, or the public key is none.
     * @throws IOException if it could not be written; then nothing has changed.
     */
    public boolean rotate(final String key, final String publicKey) throws IOException
    {
        final Ed25519Key credential = Ed25519Key.of(publicKey);
        return null != credential && change(key, (old) -> old.with(credential));
    }

    /**
     * Change the options of a key.
     *
     * @param key    name of it.
     * @param update from its present options to the new ones.
     * @return false when there is no such key.
     * @throws IOException if it could not be written; then nothing has changed.
     */
    public boolean configure(final String key, final UnaryOperator<KeyOptions> update) throws IOException
    {
        return change(key, (old) -> old.with(update.apply(old.options())));
    }

    /**
     * Take a key away.
     *
     * @param key name of it.
     * @return false when there is no such key.
     * @throws IOException if it could not be written; then the key is still good.
     */
    public boolean revoke(final String key) throws IOException
    {
        return change(key, (old) -> null);
    }

    /** Put in a key's place what the change makes of it; null takes it away. */
    private synchronized boolean change(final String name, final UnaryOperator<ApiKey> change) throws IOException
    {
        final ApiKey old = keys.get(name);
        if (null == old)
        {
            return false;
        }
        final ApiKey changed = change.apply(old);
        write(contentWith(name, changed));
        if (null == changed)
        {
            keys.remove(name);
        }
        else
        {
            keys.put(name, changed);
        }
        voidListeners.forEach((listener) -> listener.accept(old));
        return true;
    }

    /**
     * Hear of keys that are no longer good as they were: revoked, with another secret, or with other options.
     *
     * @param listener called with the key as it was, after it ended, on whatever thread.
     */
    public void whenVoid(final Consumer<ApiKey> listener)
    {
        voidListeners.add(listener);
    }

    /**
     * What a new key's owner is given.
     *
     * @param key    public name.
     * @param secret that signs.
     */
    public record NewKey(String key, String secret)
    {
        @Override
        public String toString()
        {
            return "NewKey{" + key + '}';
        }
    }

    /**
     * The file as it is at this moment, whoever has changed it, without the lines of one key, which hold its secret.
     * Those of another follow at its end, unless that is null.
     */
    private byte[] contentWith(final String oldName, final ApiKey added) throws IOException
    {
        if (!Files.exists(file))
        {
            final Map<String, ApiKey> all = new TreeMap<>(keys);
            all.remove(oldName);
            if (null != added)
            {
                all.put(added.key(), added);
            }
            final StringBuilder text = new StringBuilder("# API keys of the gateway: for its owner only\n");
            all.values().forEach((key) -> text.append(linesOf(key)));
            return text.toString().getBytes(StandardCharsets.UTF_8);
        }
        final byte[] present = Files.readAllBytes(file);
        final Charset charset = charsetOf(present);
        // This encoding gives each byte back, whatever it means.
        final Charset exact = StandardCharsets.UTF_8.equals(charset) ? StandardCharsets.ISO_8859_1 : charset;
        // The empty lines are those that stood between the old key and what was before it.
        final byte[] rest = PropertiesText.without(new String(present, exact), (name) -> isOf(oldName, name))
            .replaceFirst("\n{2,}$", "\n").getBytes(exact);
        if (PropertiesText.parse(TextFile.decode(file.toString(), rest)).stream()
            .anyMatch((entry) -> isOf(oldName, entry.key())))
        {
            throw new IOException(file + ": the lines of key " + oldName + " cannot be told from others; remove them");
        }
        if (null == added)
        {
            return rest;
        }
        // The line end closes a last line that has none. The empty line closes one that a backslash continues.
        final byte[] lines = ('\n' + linesOf(added)).getBytes(charset);
        final byte[] content = Arrays.copyOf(rest, rest.length + lines.length);
        System.arraycopy(lines, 0, content, rest.length, lines.length);
        return content;
    }

    private static boolean isOf(final String key, final String name)
    {
        final Matcher matcher = NAME.matcher(name);
        return matcher.matches() && key.equals(matcher.group(1));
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
        final String prefix = "\nkey." + PropertiesText.escape(key.key()).replaceAll("[=: ]", "\\\\$0");
        return prefix + '.' + key.credential().propertyName() + '=' + PropertiesText.escape(key.credential().text()) +
            prefix + ".account=" + key.accountId() +
            prefix + ".permissions=" + permissions +
            (key.addresses().texts().isEmpty() ? "" : prefix + ".addresses=" + key.addresses()) +
            (ClientOrderIdRule.IDEMPOTENT == key.clientOrderIdRule() ?
            "" : prefix + ".clientOrderIdRule=" + key.clientOrderIdRule()) +
            (key.requiresRouteSignature() ? prefix + ".requireRouteSignature=true" : "") + '\n';
    }

    /** Replaces the file at once, or not at all. A link stays one. */
    private void write(final byte[] content) throws IOException
    {
        final Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        final Path directory = target.getParent();
        final Path temporary = directory.resolve(target.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        final Set<StandardOpenOption> options = EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (FileChannel channel =
            FileChannel.open(temporary, options, PosixFilePermissions.asFileAttribute(OWNER_ONLY)))
        {
            final ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining())
            {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ))
        {
            channel.force(true);
        }
    }

    private static ApiKey keyOf(final Path file, final String key, final Map<String, PropertiesText.Entry> parts)
    {
        return new ApiKey(
            key, credentialOf(file, key, parts.get(HmacSecret.NAME), parts.get(Ed25519Key.NAME)),
            valueOf(parts.get("account"), ACCOUNT, ApiKey.NO_ACCOUNT),
            valueOf(parts.get("permissions"), PERMISSIONS, Set.of()),
            new KeyOptions(
            valueOf(parts.get("addresses"), ADDRESSES, AddressList.ANYWHERE),
            valueOf(parts.get("clientorderidrule"), ID_RULE, ClientOrderIdRule.IDEMPOTENT),
            valueOf(parts.get("requireroutesignature"), FLAG, false)));
    }

    private static Credential credentialOf(
        final Path file, final String key, final PropertiesText.Entry secret, final PropertiesText.Entry publicKey)
    {
        if (null != publicKey)
        {
            if (null != secret)
            {
                throw publicKey.refusal("stands beside a secret; a key has one or the other");
            }
            return PUBLIC_KEY.read(publicKey);
        }
        if (null == secret)
        {
            throw new SettingsException("key." + key + ".secret: missing; it is required (" + file + ")");
        }
        if (secret.value().isEmpty())
        {
            throw secret.refusal("has no value; it is required");
        }
        if (secret.isDecorated())
        {
            LOGGER.warn(secret.refusal(
                "has quotes, a blank or a # that count as part of it; remove them unless clients sign with them too")
                .getMessage());
        }
        return HmacSecret.of(secret.value());
    }

    private static <T> T valueOf(final PropertiesText.Entry entry, final Rule<T> rule, final T otherwise)
    {
        return null == entry ? otherwise : rule.read(entry);
    }

    /** Null when one is no permission. */
    private static Set<Permission> permissionsOf(final String text)
    {
        final Set<Permission> permissions = EnumSet.noneOf(Permission.class);
        for (final String name : text.toUpperCase(Locale.ROOT).split(","))
        {
            final int count = permissions.size();
            for (final Permission permission : Permission.values())
            {
                if (permission.name().equals(name.strip()))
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

    private String randomText()
    {
        final StringBuilder text = new StringBuilder(KEY_LENGTH);
        for (int i = 0; i < KEY_LENGTH; i++)
        {
            text.append(ALPHABET[random.nextInt(ALPHABET.length)]);
        }
        return text.toString();
    }
}
