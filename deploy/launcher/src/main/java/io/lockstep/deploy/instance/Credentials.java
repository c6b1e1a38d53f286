package io.lockstep.deploy.instance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Generates an instance's secrets: cluster principals, the gateways' sealing key and initial API keys, and store
 * passwords. Existing files are kept, because nodes and gateways may already use them. Not thread-safe.
 */
public final class Credentials
{
    private static final int SECRET_LENGTH = 32;
    private static final int API_KEY_LENGTH = 24;

    private record Principal(String id, String roles, String accounts)
    {
    }

    private static final List<Principal> PRINCIPALS = List.of(
        new Principal("node", "NODE", ""),
        new Principal("gateway", "GATEWAY,CASHIER,ADMIN,BRIDGE", ""),
        new Principal("bridge", "BRIDGE", ""),
        new Principal("admin", "ADMIN,CASHIER", ""),
        new Principal("trader-1001", "TRADER", "1001"),
        new Principal("trader-1002", "TRADER", "1002"));

    private final SecureRandom random = new SecureRandom();

    public void createMissing(final Instance instance)
    {
        createPrincipals(instance);
        createApiKeys(instance);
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

    private void createPrincipals(final Instance instance)
    {
        if (Files.exists(instance.principalsFile()))
        {
            return;
        }
        final List<String> lines = new ArrayList<>();
        for (final Principal principal : PRINCIPALS)
        {
            final String secret = Base64.getEncoder().encodeToString(bytes(SECRET_LENGTH));
            final String prefix = "principal." + principal.id();
            lines.add(prefix + ".roles=" + principal.roles());
            if (!principal.accounts().isEmpty())
            {
                lines.add(prefix + ".accounts=" + principal.accounts());
            }
            lines.add(prefix + ".secret=" + secret);
            replace(instance.clusterKeyFile(principal.id()), principal.id() + ":" + secret + "\n");
        }
        // Written last: its presence marks the set of keys as complete.
        SecretFile.create(instance.principalsFile(), String.join("\n", lines) + "\n");
    }

    private void createApiKeys(final Instance instance)
    {
        if (Files.exists(instance.apiKeysFile()))
        {
            return;
        }
        final StringBuilder lines =
            new StringBuilder("sealing.keys=" + Base64.getEncoder().encodeToString(bytes(SECRET_LENGTH)) + '\n');
        for (final String permission : List.of("ADMIN", "CASHIER"))
        {
            final String key = hex(API_KEY_LENGTH);
            final String secret = hex(SECRET_LENGTH);
            lines.append("key.").append(key).append(".secret=").append(secret).append('\n');
            lines.append("key.").append(key).append(".account=0\n");
            lines.append("key.").append(key).append(".permissions=").append(permission).append('\n');
            replace(instance.apiKeyFile(permission), key + ":" + secret + "\n");
        }
        SecretFile.create(instance.apiKeysFile(), lines.toString());
    }

    private static void replace(final Path file, final String text)
    {
        DirectoryTree.delete(file);
        SecretFile.create(file, text);
    }

    /** Hex is safe in property names and HTTP headers, where API keys appear. */
    private String hex(final int lengthBytes)
    {
        final StringBuilder text = new StringBuilder();
        for (final byte value : bytes(lengthBytes))
        {
            text.append(String.format("%02x", value));
        }
        return text.toString();
    }

    private byte[] bytes(final int length)
    {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
