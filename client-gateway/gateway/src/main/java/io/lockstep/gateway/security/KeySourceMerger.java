package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.SealedKeys;
import io.lockstep.util.UncheckedIo;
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
import java.util.concurrent.TimeUnit;

/**
 * Carries the edits of a key file's source, such as a container's secret, into the key file. It is a three-way merge
 * with a copy of the source from the previous start, so unchanged lines never undo a change of the key file.
 * {@link KeyFileReconciler} then treats them like any other edit. Not thread-safe.
 */
final class KeySourceMerger
{
    private static final Logger LOGGER = LoggerFactory.getLogger(KeySourceMerger.class);

    private final Set<String> removed = new HashSet<>();
    private final List<ApiKey> added = new ArrayList<>();
    private final ApiKeyFile file;
    private final KeyFileJournal journal;
    private final Path basePath;
    private final byte[] content;
    private final long sourceTimeNs;
    private final ApiKeyFile source;
    /** Null at the first start. */
    private final ApiKeyFile base;

    KeySourceMerger(final Path sourcePath, final ApiKeyFile file) throws IOException
    {
        this.file = file;
        journal = file.journal();
        basePath = Path.of(file.path() + ".source");
        content = Files.readAllBytes(sourcePath);
        sourceTimeNs = Files.getLastModifiedTime(sourcePath).to(TimeUnit.NANOSECONDS);
        source = ApiKeyFile.parse(sourcePath, content);
        base = Files.exists(basePath) ? ApiKeyFile.parse(basePath, Files.readAllBytes(basePath)) : null;
    }

    /**
     * Flush the journal afterwards. A failure or a crash at any point leaves the rest to the next call.
     *
     * @throws KeysInDoubtException if the policy does not decide on a key. Nothing is written then.
     */
    void merge(final SealedKeys cluster, final KeySourceAuditor auditor, final DoubtPolicy policy) throws IOException
    {
        findWithdrawals(cluster, auditor, policy);
        if (null != base)
        {
            source.all().stream().filter((key) -> !key.isSameAs(base.find(key.key())))
                .forEach((key) -> mergeEdit(base.find(key.key()), key, null != cluster.find(key.digest())));
        }
        // Keep a truncated journal empty until the lines are removed from the file. Otherwise a retry after a crash
        // would revoke their keys.
        if (!journal.wasEmptied())
        {
            journal.flush();
        }
        if (!removed.isEmpty())
        {
            file.replace(removed, added);
            LOGGER.info("copied the edits of {} API keys from {}", removed.size(), source.path());
        }
        if (null == base || !Arrays.equals(content, Files.readAllBytes(basePath)))
        {
            ApiKeyFile.write(basePath, content, ".new");
        }
    }

    boolean mayBeEdited()
    {
        return null == base || base.all().stream().anyMatch((key) -> !key.isSameAs(source.find(key.key())));
    }

    /** The part of {@link #merge} that can find keys in doubt. It writes no file. */
    void findWithdrawals(final SealedKeys cluster, final KeySourceAuditor auditor, final DoubtPolicy policy)
    {
        removed.clear();
        added.clear();
        if (null == base)
        {
            begin(cluster, auditor, policy);
        }
        else
        {
            mergeDeletions(cluster, policy);
        }
    }

    /**
     * Handles the first start with a source. A source without any keys is assumed to have been cleaned up, as the 0.6.0
     * manual advises, so it withdraws nothing.
     */
    private void begin(final SealedKeys cluster, final KeySourceAuditor auditor, final DoubtPolicy policy)
    {
        doubt(0 == source.size() ? List.of() : auditor.withdrawnBy(source, sourceTimeNs).stream()
            .filter((key) -> DoubtPolicy.KEEP != policy || null != source.find(key.key())).toList(), cluster, policy);
        warnOfKept(file.all().stream().filter((key) -> !removed.contains(key.key()) && !isRevoked(key, cluster))
            .filter((key) -> !key.isSameAs(source.find(key.key()))).toList());
        for (final ApiKey ofSource : source.all())
        {
            if (null == file.find(ofSource.key()) && null == cluster.find(ofSource.digest()))
            {
                LOGGER.warn("API key {} of {} is ignored, because it may have been revoked in api.keys.file. " +
                    "To add it, give it another name", ApiKey.nameOf(ofSource.digest()), source.path());
            }
        }
    }

    private void warnOfKept(final List<ApiKey> keys)
    {
        if (!keys.isEmpty())
        {
            LOGGER.warn("{} API keys stay valid although {} lacks them or differs, such as {}. To end one, run: " +
                "lockstep admin revoke-key KEY", keys.size(), source.path(), ApiKey.nameOf(keys.get(0).digest()));
        }
    }

    private void doubt(final List<ApiKey> keys, final SealedKeys cluster, final DoubtPolicy policy)
    {
        // Rejecting a key deletes its lines from the file. If the cluster lacks the key, they are its only copy, so it
        // must not be rejected.
        final boolean canReject = keys.stream().allMatch((key) -> null != cluster.find(key.digest()));
        if (!keys.isEmpty() && !(DoubtPolicy.REJECT == policy && canReject))
        {
            throw new KeysInDoubtException(source.path(), keys, canReject);
        }
        for (final ApiKey key : keys)
        {
            journal.recordDoubt(key.digest());
            removed.add(key.key());
        }
    }

    private void mergeDeletions(final SealedKeys cluster, final DoubtPolicy policy)
    {
        final List<ApiKey> kept = base.all().stream().filter((key) -> null != source.find(key.key())).toList();
        final List<ApiKey> deleted =
            base.all().stream().filter((key) -> null == source.find(key.key()) && !isRevoked(key, cluster)).toList();
        if (!journal.wasEmptied())
        {
            if (KeyFileReconciler.looksLost(deleted, kept, (key) -> ApiKey.NO_ACCOUNT != key.accountId()))
            {
                doubt(DoubtPolicy.KEEP == policy ? List.of() : deleted, cluster, policy);
                warnOfKept(DoubtPolicy.KEEP == policy ? deleted : List.of());
                return;
            }
            deleted.forEach(journal::record);
        }
        deleted.forEach((key) -> removed.add(key.key()));
    }

    private static boolean isRevoked(final ApiKey key, final SealedKeys cluster)
    {
        return null != cluster.find(key.digest()) && cluster.find(key.digest()).isRevoked();
    }

    /** @param old null for a new key. */
    private void mergeEdit(final ApiKey old, final ApiKey edited, final boolean isInCluster)
    {
        final ApiKey own = file.find(edited.key());
        final boolean isJournaled = null != journal.history(edited.digest());
        if (null == old)
        {
            put(edited);
        }
        else if (null != own || isInCluster && !isJournaled)
        {
            // Restore the lines of a key that were removed only as a clean-up. A key that was revoked in the file must
            // not be restored.
            final ApiKey before = null == own ? old : own;
            if (!isJournaled)
            {
                if (null == own)
                {
                    // Add the lines before journaling the key, because a journaled key without lines counts as deleted.
                    UncheckedIo.run(() -> file.add(old));
                }
                journal.record(before);
            }
            put(merged(old, edited, before));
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
