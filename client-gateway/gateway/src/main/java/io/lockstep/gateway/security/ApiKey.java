package io.lockstep.gateway.security;

import io.lockstep.gateway.ApiErrors;

import java.net.InetAddress;
import java.util.EnumSet;
import java.util.Set;

/**
 * One API key: whose it is, what it may do, and what proves that its owner has signed a request. Immutable; any thread.
 */
public final class ApiKey
{
    /** Account of a key that belongs to none. */
    public static final long NO_ACCOUNT = 0;

    private final String key;
    private final Credential credential;
    private final long accountId;
    private final Set<Permission> permissions;
    private final KeyOptions options;

    /**
     * A key that signs with HMAC-SHA256.
     *
     * @param key         public name of it.
     * @param secret      that signs.
     * @param accountId   whose it is, or {@link #NO_ACCOUNT}.
     * @param permissions what it may do.
     */
    public ApiKey(final String key, final String secret, final long accountId, final Set<Permission> permissions)
    {
        this(key, HmacSecret.of(secret), accountId, permissions, KeyOptions.DEFAULT);
    }

    ApiKey(
        final String key,
        final Credential credential,
        final long accountId,
        final Set<Permission> permissions,
        final KeyOptions options)
    {
        this.key = key;
        this.credential = credential;
        this.accountId = accountId;
        this.permissions = permissions.isEmpty() ? EnumSet.noneOf(Permission.class) : EnumSet.copyOf(permissions);
        this.options = options;
    }

    /** The same key with another secret or public key. */
    ApiKey with(final Credential newCredential)
    {
        return new ApiKey(key, newCredential, accountId, permissions, options);
    }

    /** The same key with other options. */
    ApiKey with(final KeyOptions newOptions)
    {
        return new ApiKey(key, credential, accountId, permissions, newOptions);
    }

    /**
     * Public name of the key.
     *
     * @return what X-MBX-APIKEY carries.
     */
    public String key()
    {
        return key;
    }

    /**
     * Account that the key belongs to.
     *
     * @return its id, or {@link #NO_ACCOUNT}.
     */
    public long accountId()
    {
        return accountId;
    }

    /**
     * Whether the key may do something.
     *
     * @param permission for it.
     * @return true if it may.
     */
    public boolean permits(final Permission permission)
    {
        return permissions.contains(permission);
    }

    /**
     * Whether a signature is the one of this key over a payload.
     *
     * @param payload   that was signed.
     * @param signature as it was sent.
     * @return true if it is.
     */
    public boolean verifies(final SignedPayload payload, final String signature)
    {
        return !payload.mimicsRoute() && credential.verifies(payload, signature);
    }

    /**
     * Throw unless a payload has a valid signature of this key, in a scheme that the key accepts.
     *
     * @param payload with its signature.
     */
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

    /**
     * The signature of this key over a payload.
     *
     * @param payload to sign.
     * @return 32 bytes.
     */
    public byte[] sign(final SignedPayload payload)
    {
        if (credential instanceof HmacSecret secret)
        {
            return secret.sign(payload);
        }
        throw new IllegalStateException("only the client can sign with " + key);
    }

    /**
     * Name, account and permissions; never the secret.
     *
     * @return for logs.
     */
    public String toString()
    {
        return "ApiKey{" + key + ", account=" + accountId + ", permissions=" + permissions + '}';
    }

    Credential credential()
    {
        return credential;
    }

    /**
     * What the key may do.
     *
     * @return a set of its own.
     */
    public Set<Permission> permissions()
    {
        return permissions.isEmpty() ? EnumSet.noneOf(Permission.class) : EnumSet.copyOf(permissions);
    }

    /**
     * Where the key may be used.
     *
     * @return the list.
     */
    public AddressList addresses()
    {
        return options.addresses();
    }

    public ClientOrderIdRule clientOrderIdRule()
    {
        return options.clientOrderIdRule();
    }

    public boolean requiresRouteSignature()
    {
        return options.requiresRouteSignature();
    }

    KeyOptions options()
    {
        return options;
    }

    /**
     * Whether a client may use the key.
     *
     * @param client address of the client; null when it is not known.
     * @return true if it may.
     */
    public boolean permits(final InetAddress client)
    {
        return addresses().permits(client);
    }

    /**
     * Whether its owner signs with a key pair, of which only the public half is known here.
     *
     * @return false when both sides share a secret.
     */
    public boolean hasPublicKey()
    {
        return credential instanceof Ed25519Key;
    }
}
