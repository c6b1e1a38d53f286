package io.lockstep.deploy.instance;

import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.ApiKey;
import io.lockstep.util.UncheckedIo;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Generates an instance's secrets: cluster principals, the gateways' sealing key and initial API keys, and store
 * passwords. Existing files are kept, because nodes and gateways may already use them. Not thread-safe.
 */
public final class Credentials
{
    /** The principal as which a standby closes the old site. */
    public static final String FENCE = "standby";

    private static final int SECRET_LENGTH = 32;
    private static final int API_KEY_LENGTH = 24;

    private record Principal(String id, String roles, String accounts)
    {
    }

    private static final Principal FEED = new Principal(Instance.FEED, "EVENT_READER", "");
    private static final Principal CASHIER = new Principal("cashier", "CASHIER", "");
    private static final Principal STANDBY = new Principal(FENCE, "ADMIN", "");
    /** The gateway sends the commands of its CASHIER and ADMIN API keys. */
    private static final Principal GATEWAY = new Principal("gateway", "GATEWAY,CASHIER,ADMIN", "");
    /** Programs for release 0.6.0 may acknowledge events with this key. */
    private static final Principal GATEWAY_OF_06 = new Principal(GATEWAY.id(), GATEWAY.roles() + ",BRIDGE", "");
    private static final List<Principal> PRINCIPALS = List.of(
        new Principal("node", "NODE", ""),
        GATEWAY,
        new Principal("bridge", "BRIDGE", ""),
        FEED,
        new Principal("admin", "ADMIN,CASHIER", ""),
        CASHIER);
    /** The principals that only a production exchange has. A local instance uses the administrator's key instead. */
    private static final List<Principal> PRODUCTION = List.of(STANDBY);
    private static final List<Principal> EXAMPLES = List.of(
        new Principal("trader-1001", "TRADER", "1001"),
        new Principal("trader-1002", "TRADER", "1002"));

    private final SecureRandom random = new SecureRandom();

    /** Creates the missing keys of an exchange with real customers. */
    public void createForProduction(final Instance instance, final Defaults defaults)
    {
        createPrincipals(instance, defaults, defaults.has(ChangedDefault.EXAMPLE_TRADERS) ?
            PRODUCTION : Stream.concat(PRODUCTION.stream(), EXAMPLES.stream()).toList());
        addCashierIfMissing(instance);
        createApiKeys(instance, defaults.has(ChangedDefault.ROUTE_SIGNATURES));
    }

    /** The keys of an earlier release have no cashier. The nodes learn of it at their next start. */
    public void addCashierIfMissing(final Instance instance)
    {
        // A cashier.key of another principal is the operator's own, and stays.
        final Path key = instance.clusterKeyFile(CASHIER.id());
        if (lacks(instance, CASHIER) && (!Files.exists(key) || read(key).startsWith(CASHIER.id() + ":")))
        {
            add(instance, CASHIER);
        }
    }

    /** The bridge's key for balance.operations. It is the administrator's only as long as there is no cashier. */
    public static Path operationsKeyFile(final Instance instance)
    {
        final Path key = instance.clusterKeyFile(CASHIER.id());
        return Files.exists(key) && !lacks(instance, CASHIER) ? key : instance.clusterKeyFile("admin");
    }

    /** The example traders that the principals file has. */
    public static List<String> examplesIn(final Instance instance)
    {
        final String principals = principals(instance);
        return EXAMPLES.stream().map(Principal::id).filter((id) -> principals.contains("principal." + id + "."))
            .toList();
    }

    /** Creates the missing keys of a local instance, with two example traders. */
    public void createMissing(final Instance instance)
    {
        final Defaults defaults = instance.defaults().release();
        createPrincipals(instance, defaults, EXAMPLES);
        // Release 0.7.0 required route signatures only in production.
        createApiKeys(instance, defaults.compareTo(Defaults.V0_7) > 0);
        if (instance.exists() && instance.settings().stores().isSecured())
        {
            createStoreKeys(instance);
        }
    }

    private void createStoreKeys(final Instance instance)
    {
        for (final StoreUser user : StoreUser.values())
        {
            if (!Files.exists(user.keyFile(instance)))
            {
                SecretFile.create(user.keyFile(instance), user.login() + ":" + hex(API_KEY_LENGTH) + "\n");
            }
        }
    }

    private void createPrincipals(final Instance instance, final Defaults defaults, final List<Principal> more)
    {
        if (Files.exists(instance.principalsFile()))
        {
            return;
        }
        final StringBuilder lines = new StringBuilder();
        PRINCIPALS.stream().map((it) -> GATEWAY == it && Defaults.V0_6 == defaults ? GATEWAY_OF_06 : it)
            .forEach((principal) -> lines.append(createKey(instance, principal)));
        more.forEach((principal) -> lines.append(createKey(instance, principal)));
        // Written last: its presence marks the set of keys as complete.
        SecretFile.create(instance.principalsFile(), lines.toString());
    }

    /** Writes a principal's key file, and returns its lines for the principals file. */
    private String createKey(final Instance instance, final Principal principal)
    {
        final String secret = Base64.getEncoder().encodeToString(bytes(SECRET_LENGTH));
        final String prefix = "principal." + principal.id();
        replace(instance.clusterKeyFile(principal.id()), principal.id() + ":" + secret + "\n");
        return prefix + ".roles=" + principal.roles() + "\n" +
            (principal.accounts().isEmpty() ? "" : prefix + ".accounts=" + principal.accounts() + "\n") +
            prefix + ".secret=" + secret + "\n";
    }

    /** Whether the principals file comes from a release without feeds. */
    public static boolean lacksFeed(final Instance instance)
    {
        return lacks(instance, FEED);
    }

    private static boolean lacks(final Instance instance, final Principal principal)
    {
        return !principals(instance).contains("principal." + principal.id() + ".");
    }

    /** Adds a trader to the principals file, unless it is there. The nodes learn of it at their next start. */
    public void addTrader(final Instance instance, final String id, final String accounts)
    {
        final Principal trader = new Principal(id, "TRADER", accounts);
        if (lacks(instance, trader))
        {
            add(instance, trader);
        }
    }

    /** Adds the feeds' principal to the principals file. The nodes learn of it at their next start. */
    public void addFeed(final Instance instance)
    {
        add(instance, FEED);
    }

    /** Adopted keys lack the standby's principal. Without it a standby would need the administrator's. */
    public void addFenceIfMissing(final Instance instance)
    {
        if (lacks(instance, STANDBY))
        {
            add(instance, STANDBY);
        }
    }

    private void add(final Instance instance, final Principal principal)
    {
        final String lines = principals(instance).stripTrailing() + "\n" + createKey(instance, principal);
        // The new key must be on disk before the principal is.
        DurableFiles.syncTree(instance.principalsFile().getParent());
        DurableFiles.writeSecret(instance.principalsFile(), lines.getBytes(StandardCharsets.UTF_8));
    }

    private static String principals(final Instance instance)
    {
        return read(instance.principalsFile());
    }

    private static String read(final Path file)
    {
        return UncheckedIo.get(() -> Files.readString(file));
    }

    private void createApiKeys(final Instance instance, final boolean requiresRouteSignature)
    {
        if (Files.exists(instance.apiKeysFile()))
        {
            return;
        }
        final StringBuilder lines =
            new StringBuilder("sealing.keys=" + Base64.getEncoder().encodeToString(bytes(SECRET_LENGTH)) + '\n');
        for (final String permission : List.of("ADMIN", "CASHIER"))
        {
            final ApiKey made = newApiKey();
            final String key = made.name();
            final String secret = made.secret();
            lines.append("key.").append(key).append(".secret=").append(secret).append('\n');
            lines.append("key.").append(key).append(".account=0\n");
            lines.append("key.").append(key).append(".permissions=").append(permission).append('\n');
            lines.append(requiresRouteSignature ? "key." + key + ".requireRouteSignature=true\n" : "");
            replace(instance.apiKeyFile(permission), key + ":" + secret + "\n");
        }
        SecretFile.create(instance.apiKeysFile(), lines.toString());
    }

    public ApiKey newApiKey()
    {
        return new ApiKey(hex(API_KEY_LENGTH), hex(SECRET_LENGTH));
    }

    private static void replace(final Path file, final String text)
    {
        DirectoryTree.delete(file);
        SecretFile.create(file, text);
    }

    /** Hex is safe in property names and HTTP headers, where API keys appear. */
    private String hex(final int lengthBytes)
    {
        return HexFormat.of().formatHex(bytes(lengthBytes));
    }

    private byte[] bytes(final int length)
    {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
