package io.lockstep.gateway.security;

import io.lockstep.gateway.error.ApiErrors;

import java.net.InetAddress;
import java.util.EnumSet;
import java.util.Set;

/** An API key: its account, its permissions, and the credential that verifies its signatures. Immutable. */
public final class ApiKey
{
    /** The account id of a key that belongs to no account. */
    public static final long NO_ACCOUNT = 0;

    private final String key;
    private final Credential credential;
    private final long accountId;
    private final Set<Permission> permissions;
    private final KeyOptions options;

    /** Creates an HMAC-SHA256 key with default options. The account may be {@link #NO_ACCOUNT}. */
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

    ApiKey with(final Credential newCredential)
    {
        return new ApiKey(key, newCredential, accountId, permissions, options);
    }

    ApiKey with(final KeyOptions newOptions)
    {
        return new ApiKey(key, credential, accountId, permissions, newOptions);
    }

    /** The key's public identifier, as sent in the X-MBX-APIKEY header. */
    public String key()
    {
        return key;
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
        return permissions.isEmpty() ? EnumSet.noneOf(Permission.class) : EnumSet.copyOf(permissions);
    }

    public AddressAllowList addresses()
    {
        return options.addresses();
    }

    public ClientOrderIdRule clientOrderIdRule()
    {
        return options.clientOrderIdRule();
    }

    public boolean hasBinanceRule()
    {
        return ClientOrderIdRule.BINANCE == clientOrderIdRule();
    }

    public boolean requiresRouteSignature()
    {
        return options.requiresRouteSignature();
    }

    KeyOptions options()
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
}
