package io.lockstep.gateway.cluster;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeySealer;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.RejectCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

import static io.lockstep.gateway.model.keys.SealedKey.IMPORTED_VERSION;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Brings the cluster's API keys in line with this gateway's key file: it imports the file's keys, seals keys again
 * under a new sealing key, and drops revoked keys from the file. Every step is idempotent, so any number of gateways
 * may do this at once. {@link #poll} blocks, and is for one background thread.
 */
public final class KeyMigrator
{
    private static final Logger LOGGER = LoggerFactory.getLogger(KeyMigrator.class);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    /** Leaves most of the admin lane to requests. */
    private static final int BATCH = 64;
    private static final int PROGRESS_STEP = 1_000 * BATCH;

    private final AsyncClusterClient port;
    private final ApiKeyStore keys;
    private final KeyImporter importer;
    /** The file's keys that need no more work. */
    private final Set<KeyDigest> settled = new HashSet<>();
    private long nextNs = System.nanoTime();
    private boolean wasReplicated;
    private boolean isResealed;
    private boolean isFileWritable = true;
    private volatile long unreadableCount;

    public KeyMigrator(final AsyncClusterClient port, final ApiKeyStore keys)
    {
        this.port = port;
        this.keys = keys;
        this.importer = new KeyImporter(port, keys);
    }

    /** The valid keys whose sealing key this gateway lacks, as counted in the last few seconds. */
    public long unreadableCount()
    {
        return unreadableCount;
    }

    public void poll()
    {
        final boolean isDue = System.nanoTime() - nextNs >= 0 || wasReplicated != keys.isReplicated();
        // There is no event before genesis.
        if (!isDue || null != port.status().notReady() || 0 == port.status().eventSeq())
        {
            return;
        }
        try
        {
            migrate();
        }
        catch (final ExecutionException | RuntimeException ex)
        {
            LOGGER.warn("cannot move the API keys to the cluster yet; will retry: {}", ex.getMessage());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        nextNs = System.nanoTime() + INTERVAL_NS;
    }

    private void migrate() throws ExecutionException, InterruptedException
    {
        if (!keys.isReplicated())
        {
            final ApiKey probe = keys.file().unordered().stream().filter(this::fits).findAny().orElse(null);
            if (null == probe || !importer.ensure(KeyImporter.BACKGROUND, probe).get())
            {
                return;
            }
        }
        wasReplicated = true;
        for (final KeyDigest digest : keys.changedInFile())
        {
            replicateFileChange(digest);
        }
        final List<ApiKey> pending =
            keys.file().unordered().stream().filter((key) -> !settled.contains(key.digest())).toList();
        inBatches("checked against the cluster", pending, (key) -> importer.ensure(KeyImporter.BACKGROUND, key));
        pending.forEach(this::settle);
        if (!isResealed)
        {
            // Once per start, so that gateways whose sealing keys are in different orders do not take turns for ever.
            inBatches("sealed again", keys.allSealed().stream().filter(keys.sealer()::needsResealing).toList(),
                this::reseal);
            isResealed = true;
        }
        dropRevokedKeys();
        countUnreadable();
    }

    private boolean fits(final ApiKey key)
    {
        return keys.sealer().seal(key).length <= KeySealer.MAX_SEALED_LENGTH;
    }

    /** Another gateway may have imported the key as it was before this gateway's file changed. */
    private void replicateFileChange(final KeyDigest digest) throws ExecutionException, InterruptedException
    {
        final ApiKey key = keys.file().find(digest);
        if (null == key)
        {
            send(KeyCommands.revoke(digest)).get();
        }
        else if (importer.ensure(KeyImporter.BACKGROUND, key).get() && fits(key) &&
            IMPORTED_VERSION == keys.sealed(digest).version() && !key.isSameAs(keys.sealer().open(keys.sealed(digest))))
        {
            send(KeyCommands.put("RotateApiKey", ApiKeyAction.ROTATE, key, keys.sealer().seal(key), IMPORTED_VERSION))
                .get();
        }
        if (port.read(KeyImporter.BACKGROUND, (model) -> true, () -> false, Runnable::run).get())
        {
            keys.onFileChangeReplicated(digest);
        }
    }

    private void settle(final ApiKey key)
    {
        final SealedKey sealed = keys.sealed(key.digest());
        if (null == sealed)
        {
            LOGGER.warn(
                "the cluster cannot store API key {}, so it is valid at this gateway only; shorten its address list",
                key.name());
        }
        else if (IMPORTED_VERSION == sealed.version() && keys.sealer().hasSealingKeyOf(sealed) &&
            !key.isSameAs(keys.sealer().open(sealed)))
        {
            LOGGER.warn("API key {} differs from the one that was imported first, which is in force", key.name());
        }
        settled.add(key.digest());
    }

    private CompletableFuture<Void> reseal(final SealedKey sealed)
    {
        final ApiKey key = keys.sealer().open(sealed);
        return null == key ? completedFuture(null) : send(
            KeyCommands.put("ResealApiKey", ApiKeyAction.CONFIGURE, key, keys.sealer().seal(key), sealed.version()));
    }

    /** It is no failure if another command has changed or revoked the key meanwhile. */
    private CompletableFuture<Void> send(final ClusterCommand command)
    {
        return port.submit(KeyImporter.BACKGROUND, command, null, Long.MAX_VALUE, Runnable::run).thenAccept((outcome) ->
        {
            if (Outcome.Kind.APPLIED != outcome.kind() && Outcome.Kind.REJECTED != outcome.kind() ||
                RejectCode.BUSY == outcome.reject())
            {
                throw new IllegalStateException(command.name() + " ended as " + outcome.kind());
            }
        });
    }

    private static <T> void inBatches(
        final String result, final List<T> items, final Function<T, CompletableFuture<?>> action)
        throws ExecutionException, InterruptedException
    {
        final List<CompletableFuture<?>> batch = new ArrayList<>();
        for (int count = 1; count <= items.size(); count++)
        {
            batch.add(action.apply(items.get(count - 1)));
            if (BATCH == batch.size() || count == items.size())
            {
                CompletableFuture.allOf(batch.toArray(new CompletableFuture<?>[0])).get();
                batch.clear();
            }
            if (0 == count % PROGRESS_STEP || count == items.size())
            {
                LOGGER.info("{} of {} API keys {}", count, items.size(), result);
            }
        }
    }

    /** After a restore from a backup that is older than the revocation, only the file could bring the key back. */
    private void dropRevokedKeys()
    {
        final Set<String> revoked = keys.file().unordered().stream()
            .filter((key) -> null != keys.sealed(key.digest()) && keys.sealed(key.digest()).isRevoked())
            .map(ApiKey::key).collect(Collectors.toSet());
        if (isFileWritable && !revoked.isEmpty())
        {
            try
            {
                keys.file().drop(revoked);
            }
            catch (final IOException ex)
            {
                isFileWritable = false;
                LOGGER.warn("cannot drop revoked keys from the key file; they stay invalid: {}", ex.toString());
            }
        }
    }

    private void countUnreadable()
    {
        final long count =
            keys.allSealed().stream().filter((key) -> !key.isRevoked() && !keys.sealer().hasSealingKeyOf(key)).count();
        if (count > 0 && 0 == unreadableCount)
        {
            LOGGER.error("{} API keys are sealed under a key that this gateway lacks; check sealing.keys in " +
                "api.keys.file, and cluster.key.file", count);
        }
        unreadableCount = count;
    }
}
