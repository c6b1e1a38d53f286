package io.lockstep.gateway.cluster.keys;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.DoubtPolicy;
import io.lockstep.gateway.security.KeyFileReconciler;
import io.lockstep.gateway.security.KeyFileReconciler.Action;
import io.lockstep.gateway.security.KeyFileReconciler.Decision;
import io.lockstep.gateway.security.KeysInDoubtException;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.RejectCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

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

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Brings the cluster's API keys in line with this gateway's key file: it imports the file's keys, applies its edits,
 * seals keys again under a new sealing key, and drops revoked keys from the file. Every step is idempotent, so any
 * number of gateways may do this at once. {@link #poll} blocks, and is for one background thread.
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
    private final DoubtPolicy doubtPolicy;
    private final KeyImporter importer;
    private final Set<String> logged = new HashSet<>();
    private long nextNs = System.nanoTime();
    private boolean wasReplicated;
    private boolean isResealed;
    private boolean isFileWritable = true;
    private volatile long unreadableCount;

    public KeyMigrator(final AsyncClusterClient port, final ApiKeyStore keys, final DoubtPolicy doubtPolicy)
    {
        this.doubtPolicy = doubtPolicy;
        this.port = port;
        this.keys = keys;
        this.importer = new KeyImporter(port, keys);
    }

    /** The valid keys whose sealing key this gateway lacks, as counted in the last few seconds. */
    public long unreadableCount()
    {
        return unreadableCount;
    }

    /** @throws KeysInDoubtException if the gateway must not start. It then accepts no key. */
    public void poll()
    {
        final boolean isDue = System.nanoTime() - nextNs >= 0 || wasReplicated != keys.isReplicated();
        final ClusterStatus status = port.status();
        final boolean isStarting = ApiKeyStore.NOT_RECONCILED.equals(status.notReady());
        // An eventSeq of 0 means that the exchange has had no genesis yet.
        if (!isDue || !isStarting && (null != status.notReady() || 0 == status.eventSeq()))
        {
            return;
        }
        wasReplicated = keys.isReplicated();
        try
        {
            reconcile();
            if (0 == status.eventSeq())
            {
                return;
            }
            migrate();
        }
        catch (final KeysInDoubtException ex)
        {
            throw ex;
        }
        catch (final ExecutionException | IOException | RuntimeException ex)
        {
            LOGGER.warn("cannot move the API keys to the cluster yet; will retry: {}", ex.toString());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        nextNs = System.nanoTime() + INTERVAL_NS;
    }

    private void migrate() throws ExecutionException, InterruptedException, IOException
    {
        if (!keys.isReplicated())
        {
            final ApiKey probe = keys.file().unordered().stream().filter(keys.sealer()::fits).findAny().orElse(null);
            if (null == probe || !importer.ensure(KeyImporter.BACKGROUND, probe).get())
            {
                return;
            }
        }
        wasReplicated = true;
        final List<ApiKey> unknown =
            keys.file().unordered().stream().filter((key) -> null == keys.sealed(key.digest())).toList();
        inBatches("imported", unknown.stream().filter(this::fitsOrWarns).toList(),
            (key) -> importer.ensure(KeyImporter.BACKGROUND, key));
        // Reconcile again, because another gateway may have imported an outdated version of a key first.
        reconcile();
        if (!isResealed)
        {
            // Reseal only once per start. Otherwise gateways that list their sealing keys in different orders would
            // reseal each other's keys forever.
            inBatches("sealed again", keys.allSealed().stream().filter(keys.sealer()::needsResealing).toList(),
                this::reseal);
            isResealed = true;
        }
        dropRevokedKeys();
        countUnreadable();
    }

    private boolean fitsOrWarns(final ApiKey key)
    {
        final boolean fits = keys.sealer().fits(key);
        if (!fits)
        {
            logOnce(Level.WARN, key.digest(),
                "is too long for the cluster, so it is valid at this gateway only; shorten its address list");
        }
        return fits;
    }

    private void reconcile() throws ExecutionException, InterruptedException, IOException
    {
        final KeyFileReconciler reconciler = keys.reconciler();
        if (null == reconciler)
        {
            return;
        }
        final long withoutLine = reconciler.recordNewKeys(doubtPolicy);
        if (withoutLine > 0)
        {
            LOGGER.warn("{} imported API keys have no line in api.keys.file, and stay valid. To end one, run: " +
                "lockstep admin revoke-key KEY", withoutLine);
        }
        try
        {
            for (final KeyDigest digest : keys.isReplicated() ? reconciler.unsettled() : List.<KeyDigest>of())
            {
                if (apply(digest, reconciler))
                {
                    // The model has the result once a read returns.
                    port.read(KeyImporter.BACKGROUND, (model) -> true, () -> false, Runnable::run).get();
                    reconciler.reconcile(digest, keys.sealed(digest));
                }
            }
        }
        finally
        {
            flushAndAdmit(reconciler);
        }
    }

    /**
     * Starts accepting keys even if the flush fails. A key whose edit has not reached the cluster is rejected anyway,
     * so the other keys need not wait for that edit or for a writable journal.
     */
    private void flushAndAdmit(final KeyFileReconciler reconciler) throws IOException
    {
        try
        {
            reconciler.flush();
        }
        finally
        {
            keys.onReconciled();
        }
    }

    /** Returns whether it has sent a command. */
    private boolean apply(final KeyDigest digest, final KeyFileReconciler reconciler)
        throws ExecutionException, InterruptedException
    {
        final SealedKey sealed = keys.sealed(digest);
        final Decision decision = reconciler.reconcile(digest, sealed);
        final Action action = decision.action();
        if (Action.REJECT == action)
        {
            logOnce(Level.ERROR, digest, "is rejected at this gateway: " + decision.reason());
            return false;
        }
        if (Action.NONE == action)
        {
            if (null != decision.reason())
            {
                logOnce(Level.WARN, digest, "is unchanged: " + decision.reason());
            }
            return false;
        }
        logOnce(Level.WARN, digest, "is being " + (Action.REVOKE == action ? "revoked: " : "changed: ") +
            decision.reason());
        send(Action.REVOKE == action ? KeyCommands.revoke(digest) : KeyCommands.put(
            "EditApiKey", Action.ROTATE == action ? ApiKeyAction.ROTATE : ApiKeyAction.CONFIGURE, decision.key(),
            keys.sealer().seal(decision.key()), sealed.version())).get();
        return true;
    }

    private void logOnce(final Level level, final KeyDigest digest, final String text)
    {
        final String line = "API key " + ApiKey.nameOf(digest) + ' ' + text;
        if (logged.add(line))
        {
            LOGGER.atLevel(level).log(line);
        }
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

    /**
     * Removes revoked keys from the key file. Otherwise the file would bring such a key back after a restore from a
     * backup that predates the revocation.
     */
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
                LOGGER.info("dropped {} revoked API keys from the key file; a revocation is final", revoked.size());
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
