package io.lockstep.gateway.security;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.sbe.client.AttributedCommandEncoder;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/** An API key: its account, its permissions, and the credential that verifies its signatures. Immutable. */
public final class ApiKey
{
    /** The account id of a key that belongs to no account. */
    public static final long NO_ACCOUNT = 0;
    /** What a request may send as its key. */
    public static final Pattern FORMAT = Pattern.compile("^[A-Za-z0-9]{1,128}$");

    private static final String DIGEST_PREFIX = "key:";
    private static final Pattern DIGEST_NAME =
        Pattern.compile(DIGEST_PREFIX + "[0-9a-f]{" + KeyDigest.HEX_LENGTH + '}');
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final int RANDOM_LENGTH = 64;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String key;
    private final KeyDigest digest;
    private final Credential credential;
    private final long accountId;
    /** The permissions with which the key was issued. The cluster never changes them. */
    private final Set<Permission> issued;
    private final Set<Permission> permissions;
    private final KeyOptions options;
    private final String label;

    /** Creates an HMAC-SHA256 key with default options. The account may be {@link #NO_ACCOUNT}. */
    public ApiKey(final String key, final String secret, final long accountId, final Set<Permission> permissions)
    {
        this(key, HmacSecret.of(secret), accountId, permissions, KeyOptions.DEFAULT);
    }

    public ApiKey(
        final String key,
        final Credential credential,
        final long accountId,
        final Set<Permission> permissions,
        final KeyOptions options)
    {
        this(key, credential, accountId, copyOf(permissions), copyOf(permissions), options, null);
    }

    private ApiKey(
        final String key,
        final Credential credential,
        final long accountId,
        final Set<Permission> issued,
        final Set<Permission> permissions,
        final KeyOptions options,
        final String label)
    {
        this.label = label;
        this.key = key;
        this.digest = KeyDigest.of(key);
        this.credential = credential;
        this.accountId = accountId;
        this.issued = issued;
        this.permissions = permissions;
        this.options = options;
    }

    private static Set<Permission> copyOf(final Set<Permission> permissions)
    {
        return permissions.isEmpty() ? EnumSet.noneOf(Permission.class) : EnumSet.copyOf(permissions);
    }

    /** Text for a new key or secret. */
    public static String randomText()
    {
        final byte[] bytes = new byte[Integer.BYTES * RANDOM_LENGTH];
        RANDOM.nextBytes(bytes);
        final StringBuilder text = new StringBuilder(RANDOM_LENGTH);
        for (final IntBuffer numbers = ByteBuffer.wrap(bytes).asIntBuffer(); numbers.hasRemaining(); )
        {
            text.append(ALPHABET.charAt(Integer.remainderUnsigned(numbers.get(), ALPHABET.length())));
        }
        return text.toString();
    }

    /** The digest of an API key, or of the key that has this {@link #name()}. */
    public static KeyDigest digestOf(final String keyOrName)
    {
        return DIGEST_NAME.matcher(keyOrName).matches() ?
            KeyDigest.parse(keyOrName, DIGEST_PREFIX.length()) : KeyDigest.of(keyOrName);
    }

    /** A name for any key, which {@link #digestOf} takes. */
    public static String nameOf(final KeyDigest digest)
    {
        return DIGEST_PREFIX + digest.hex();
    }

    public ApiKey with(final Credential newCredential)
    {
        return new ApiKey(key, newCredential, accountId, issued, permissions, options, label);
    }

    public ApiKey with(final KeyOptions newOptions)
    {
        return new ApiKey(key, credential, accountId, issued, permissions, newOptions, label);
    }

    /**
     * Sets the label. Call it only for a key that is being created or unsealed: if labels could change, a key's holder
     * could take another person's name.
     */
    public ApiKey labelled(final String text)
    {
        return new ApiKey(key, credential, accountId, issued, permissions, options, text);
    }

    /** Who holds the key, in its issuer's words; null if it has no label. */
    public String label()
    {
        return label;
    }

    /**
     * Returns a copy with only the allowed permissions. The key keeps its {@link #name()}, and so still counts as the
     * same person.
     */
    ApiKey limitedTo(final Set<Permission> allowed)
    {
        final Set<Permission> kept = permissions();
        kept.retainAll(allowed);
        return new ApiKey(key, credential, accountId, issued, kept, options, label);
    }

    /** The key's public identifier, as sent in the X-MBX-APIKEY header. */
    public String key()
    {
        return key;
    }

    public KeyDigest digest()
    {
        return digest;
    }

    /**
     * The key's name in the audit trail. The trail reaches Kafka and the database, and the id of a key with READ opens
     * its account's stream without a secret. So only staff keys without READ appear under their real id.
     */
    public String name()
    {
        final boolean isShown = !issued.contains(Permission.READ) &&
            (issued.contains(Permission.ADMIN) || issued.contains(Permission.CASHIER)) && FORMAT.matcher(key).matches();
        return isShown ?
            key.substring(0, Math.min(key.length(), AttributedCommandEncoder.requestedByLength())) :
            nameOf(digest);
    }

    /** Whether the other key, which may be null, admits exactly the same requests. */
    public boolean isSameAs(final ApiKey other)
    {
        return null != other && accountId == other.accountId && permissions.equals(other.permissions) &&
            Arrays.equals(ApiKeyCodec.encode(this), ApiKeyCodec.encode(other));
    }

    /** The permissions as the cluster stores them: one bit for each ordinal, also for a withdrawn one. */
    public int permissionBits()
    {
        return bitsOf(issued);
    }

    int withdrawnBits()
    {
        return bitsOf(issued) & ~bitsOf(permissions);
    }

    private static int bitsOf(final Set<Permission> permissions)
    {
        return permissions.stream().mapToInt((permission) -> 1 << permission.ordinal()).sum();
    }

    static Set<Permission> permissionsOf(final int bits)
    {
        final Set<Permission> permissions = EnumSet.allOf(Permission.class);
        permissions.removeIf((permission) -> 0 == (bits & 1 << permission.ordinal()));
        return permissions;
    }

    /** The key's account, or {@link #NO_ACCOUNT}. */
    public long accountId()
    {
        return accountId;
    }

    public boolean permits(final Permission permission)
    {
        return permissions.contains(permission);
    }

    /** Whether a signature, as the client sent it, is valid for the payload. */
    public boolean verifies(final SignedPayload payload, final String signature)
    {
        return !payload.mimicsRoute() && credential.verifies(payload, signature);
    }

    /** Throws unless the payload has a valid signature of this key, in a scheme that the key accepts. */
    public void authenticate(final SignedPayload payload)
    {
        if (null == payload.signature())
        {
            throw ApiErrors.unsigned();
        }
        if (requiresRouteSignature() && !payload.coversRoute())
        {
            throw ApiErrors.badRouteSignature();
        }
        if (!verifies(payload, payload.signature()))
        {
            throw payload.coversRoute() ? ApiErrors.badRouteSignature() : ApiErrors.badSignature();
        }
    }

    /** Returns the 32-byte HMAC of a payload. Throws for a public key. */
    public byte[] sign(final SignedPayload payload)
    {
        if (credential instanceof HmacSecret secret)
        {
            return secret.sign(payload);
        }
        throw new IllegalStateException("only the client can sign with " + key);
    }

    /** Safe for logs: omits the secret. */
    public String toString()
    {
        return "ApiKey{" + key + ", account=" + accountId + ", permissions=" + permissions + '}';
    }

    Credential credential()
    {
        return credential;
    }

    /** Returns a copy. */
    public Set<Permission> permissions()
    {
        return copyOf(permissions);
    }

    public AddressAllowList addresses()
    {
        return options.addresses();
    }

    public Dialect dialect()
    {
        return options.dialect();
    }

    public boolean requiresRouteSignature()
    {
        return options.requiresRouteSignature();
    }

    public KeyOptions options()
    {
        return options;
    }

    /** Whether the key's allow list admits a client address, which is null if unknown. */
    public boolean permits(final InetAddress client)
    {
        return addresses().permits(client);
    }

    public KeyType type()
    {
        return credential.type();
    }

    /** False for a public key. */
    public boolean hasSecret()
    {
        return credential instanceof HmacSecret;
    }
}
