package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.SealedKey;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The gateway must not start before an operator has set a {@link DoubtPolicy}, or corrected the key file. */
public final class KeysInDoubtException extends IllegalArgumentException
{
    private static final long serialVersionUID = 1;
    private static final int MAX_NAMED_KEYS = 20;

    KeysInDoubtException(final List<SealedKey> missing, final List<SealedKey> differing)
    {
        super("api.keys.file has no journal yet, and may have been edited to withdraw API keys. " +
            sentence("It lacks the imported ", missing, "To go on serving them, set api.keys.in.doubt=keep. ") +
            sentence("It disagrees with the cluster on ", differing,
            "To go on serving them as the cluster has them, delete their lines and set api.keys.in.doubt=keep. ") +
            "To reject them at this gateway, also any ADMIN key among them, set api.keys.in.doubt=reject. " +
            "With up, the setting goes into settings/gateway.properties of the instance. " +
            "After either, start, and end each withdrawn key with: lockstep admin revoke-key KEY");
    }

    KeysInDoubtException(final Path source, final List<ApiKey> keys, final boolean canReject)
    {
        super(source + " may have been edited to withdraw API keys, because it lacks or contradicts " + keys.size() +
            ": " + keys.stream().limit(MAX_NAMED_KEYS).map((key) -> ApiKey.nameOf(key.digest()))
            .collect(Collectors.joining(", ")) + ". Keys that the admin API wrote below feature level 7 look the " +
            "same. To go on serving them, give that file their valid lines; or delete their lines from it, and set " +
            "api.keys.in.doubt=keep. " +
            (canReject ?
            "To reject them at this gateway, also any ADMIN key among them, set api.keys.in.doubt=reject. " :
            "api.keys.in.doubt=reject is only for keys that the cluster has. ") +
            "After either, start, and end each withdrawn key with: lockstep admin revoke-key KEY");
    }

    private static String sentence(final String opening, final List<SealedKey> keys, final String cure)
    {
        final String names = keys.stream().limit(MAX_NAMED_KEYS)
            .map((key) -> ApiKey.nameOf(key.digest()) +
            (ApiKey.NO_ACCOUNT == key.accountId() ? "" : " (account " + key.accountId() + ")"))
            .collect(Collectors.joining(", "));
        final String rest = keys.size() > MAX_NAMED_KEYS ? " and " + (keys.size() - MAX_NAMED_KEYS) + " more" : "";
        return keys.isEmpty() ? "" : opening + names + rest + ". " + cure;
    }
}
