package io.lockstep.gateway.security;

import java.io.IOException;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Changes a key file without the admin routes. */
public final class TestKeys
{
    private TestKeys()
    {
    }

    /** Adds an HMAC key. */
    public static ApiKeyFile.NewKey create(
        final ApiKeyFile file, final long accountId, final Set<Permission> permissions, final KeyOptions options)
        throws IOException
    {
        final String secret = ApiKey.randomText();
        return new ApiKeyFile.NewKey(
            file.add(new ApiKey(ApiKey.randomText(), HmacSecret.of(secret), accountId, permissions, options)), secret);
    }

    /** Updates a key's options. Returns false for an unknown key. */
    public static boolean configure(final ApiKeyFile file, final String key, final UnaryOperator<KeyOptions> update)
        throws IOException
    {
        return file.change(key, (old) -> old.with(update.apply(old.options())));
    }
}
