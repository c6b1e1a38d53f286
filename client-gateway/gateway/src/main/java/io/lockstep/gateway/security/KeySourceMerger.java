package io.lockstep.gateway.security;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Carries the edits of a key file's source, such as a container's secret, into the key file. It is a three-way merge
 * with a copy of the source from the previous start, so unchanged lines never undo a change of the key file.
 * {@link KeyFileReconciler} then treats them like any other edit. Not thread-safe.
 */
public final class KeySourceMerger
{
    private static final Logger LOGGER = LoggerFactory.getLogger(KeySourceMerger.class);

    private final ApiKeyFile file;
    private final Set<String> removed = new HashSet<>();
    private final List<ApiKey> added = new ArrayList<>();

    private KeySourceMerger(final ApiKeyFile file)
    {
        this.file = file;
    }

    /** Call it before the key file is used. A crash at any point leaves the rest to the next call. */
    public static void merge(final Path sourcePath, final ApiKeyFile file) throws IOException
    {
        final Path basePath = Path.of(file.path() + ".source");
        final byte[] content = Files.readAllBytes(sourcePath);
        final byte[] base = Files.exists(basePath) ? Files.readAllBytes(basePath) : null;
        if (Arrays.equals(content, base))
        {
            return;
        }
        final ApiKeyFile source = ApiKeyFile.parse(sourcePath, content);
        if (null == base)
        {
            warnOfDifferences(source, file);
        }
        else
        {
            new KeySourceMerger(file).apply(ApiKeyFile.parse(basePath, base), source);
        }
        ApiKeyFile.write(basePath, content, ".new");
    }

    /** Either side may be the newer one, because below feature level 7 the admin API changes the key file. */
    private static void warnOfDifferences(final ApiKeyFile source, final ApiKeyFile file)
    {
        final List<String> names = file.all().stream().filter((key) -> !key.isSameAs(source.find(key.key())))
            .map((key) -> ApiKey.nameOf(key.digest())).toList();
        if (!names.isEmpty())
        {
            LOGGER.warn("edits of {} apply from this start on. It already lacks or contradicts {} API keys of {}, " +
                "which stay valid: {}. To end one, run: lockstep admin revoke-key KEY", source.path(), names.size(),
                file.path(), names.subList(0, Math.min(names.size(), KeysInDoubtException.MAX_NAMED_KEYS)));
        }
    }

    private void apply(final ApiKeyFile base, final ApiKeyFile source) throws IOException
    {
        base.all().stream().filter((old) -> !old.isSameAs(source.find(old.key())))
            .forEach((old) -> onEdited(old, source.find(old.key())));
        source.all().stream().filter((key) -> null == base.find(key.key())).forEach(this::put);
        // The reconciler creates a new journal, once it has found no key in doubt.
        if (!file.journal().isNew())
        {
            file.journal().flush();
        }
        if (!removed.isEmpty())
        {
            file.replace(removed, added);
            LOGGER.info("copied the edits of {} API keys from {}", removed.size(), source.path());
        }
    }

    /** @param edited null if the key was deleted. */
    private void onEdited(final ApiKey old, final ApiKey edited)
    {
        final ApiKey own = file.find(old.key());
        if (null == own)
        {
            onEditedWithoutLines(old, edited);
            return;
        }
        if (file.journal().isNew())
        {
            file.journal().record(own);
        }
        if (null == edited)
        {
            removed.add(old.key());
        }
        else
        {
            put(merged(old, edited, own));
        }
    }

    /** The cluster may still have the key. Its lines must not return, because it may also have been revoked. */
    private void onEditedWithoutLines(final ApiKey old, final ApiKey edited)
    {
        if (null == edited)
        {
            file.journal().record(old);
        }
        else if (null == file.journal().history(old.digest()))
        {
            file.journal().recordDoubt(old.digest());
        }
    }

    private void put(final ApiKey key)
    {
        removed.add(key.key());
        added.add(key);
    }

    private static ApiKey merged(final ApiKey old, final ApiKey edited, final ApiKey own)
    {
        final Set<Permission> permissions = edited.permissions();
        permissions.removeIf((permission) -> old.permits(permission) && !own.permits(permission));
        own.permissions().stream().filter((permission) -> !old.permits(permission)).forEach(permissions::add);
        ApiKey merged = new ApiKey(own.key(), own.credential(),
            (old.accountId() == edited.accountId() ? own : edited).accountId(), permissions, own.options());
        for (final KeyAttribute attribute : KeyAttribute.values())
        {
            if (KeyAttribute.ACCOUNT != attribute && attribute.differs(old, edited))
            {
                merged = attribute.copy(merged, edited);
            }
        }
        return merged;
    }
}
