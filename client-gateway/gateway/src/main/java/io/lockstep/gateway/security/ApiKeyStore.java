package io.lockstep.gateway.security;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import org.agrona.collections.MutableReference;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The API keys that are in force at this gateway. The cluster's record of a key takes precedence, including a
 * revocation. The key file applies to keys that the cluster does not know, which below feature level 7 is all of them.
 * The file is also the fallback for an imported key that another gateway has sealed with a sealing key that this
 * gateway lacks. A key is not in force while an edit of the file may not have reached the cluster's record.
 * <p>
 * A key stays the same object until it changes, so a session can check by identity whether its key is still in force.
 * Thread-safe.
 */
public final class ApiKeyStore
{
    /** The reason why a starting gateway still accepts no key after all other conditions are met. */
    public static final String NOT_RECONCILED = "the key file has not been compared with the cluster yet";
    public static final String LOCKED = "API keys are locked after a restore, until lockstep loss apply has run";

    private final ApiKeyFile file;
    private final KeyFileReconciler reconciler;
    private final KeySealer sealer;
    private final KeyReplica replica;
    private final long maxAgeNs;
    /** The keys that have been used. The others stay sealed, which takes less memory. */
    private final Map<KeyDigest, Opened> opened = new ConcurrentHashMap<>();
    private final List<Consumer<ApiKey>> voidListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<String>> listenKeyListeners = new CopyOnWriteArrayList<>();
    private volatile boolean hasClusterKeys;
    private volatile boolean isReconciled;

    private record Opened(ApiKey key, long version)
    {
    }

    /**
     * @param replica null for a store without a cluster.
     * @param maxAgeNs how far the replica may lag before no key is accepted.
     */
    public ApiKeyStore(final ApiKeyFile file, final KeySealer sealer, final KeyReplica replica, final long maxAgeNs)
    {
        this.file = file;
        this.sealer = sealer;
        this.replica = replica;
        this.maxAgeNs = maxAgeNs;
        reconciler = null == replica || null == file.journal() ? null : new KeyFileReconciler(file, sealer, replica);
        isReconciled = null == reconciler;
        file.whenVoid((old) -> voidListeners.forEach((listener) -> listener.accept(old)));
        if (null != replica)
        {
            replica.listenToKeys(this::onClusterChange);
        }
    }

    /** Returns a store that has only the file's keys. */
    public static ApiKeyStore of(final ApiKeyFile file)
    {
        return new ApiKeyStore(file, null, null, 0);
    }

    public ApiKeyFile file()
    {
        return file;
    }

    /** Null for a store without a cluster. */
    public KeySealer sealer()
    {
        return sealer;
    }

    /** Whether the cluster is known to store keys. From then on every change goes through it. */
    public boolean isReplicated()
    {
        return hasClusterKeys || null != replica && replica.sealedKeys().size() > 0;
    }

    /** Records that the cluster has answered a key command, even if the replica does not show it yet. */
    public void onClusterHasKeys()
    {
        hasClusterKeys = true;
    }

    /** Returns null for a key that is unknown, revoked, withheld or unreadable. It ignores the replica's age. */
    public ApiKey find(final String apiKey)
    {
        return null == replica ? file.find(apiKey) : find(KeyDigest.of(apiKey));
    }

    public ApiKey find(final KeyDigest digest)
    {
        final SealedKey sealed = sealed(digest);
        if (null == sealed)
        {
            return file.find(digest);
        }
        if (isWithheld(sealed))
        {
            return null;
        }
        if (!sealer.hasSealingKeyOf(sealed))
        {
            return standIn(sealed);
        }
        final Opened known = opened.get(digest);
        return null != known && known.version() == sealed.version() ? known.key() : refresh(digest, true);
    }

    private boolean isWithheld(final SealedKey sealed)
    {
        return null != reconciler && reconciler.withholds(sealed);
    }

    private ApiKey open(final SealedKey sealed)
    {
        return sealer.hasSealingKeyOf(sealed) ? sealer.open(sealed) : standIn(sealed);
    }

    /**
     * The key file's version of a key whose record cannot be decrypted, or null. It is used only if the key is
     * unchanged since its import. Otherwise the file may still have the secret or address list that the change was
     * meant to withdraw.
     */
    private ApiKey standIn(final SealedKey sealed)
    {
        final ApiKey key =
            sealed.isRevoked() || SealedKey.IMPORTED_VERSION != sealed.version() ? null : file.find(sealed.digest());
        return null != key && key.accountId() == sealed.accountId() && key.permissionBits() == sealed.permissions() ?
            key : null;
    }

    /** Whether the cluster has a key in a form that this gateway can open. */
    public boolean canOpen(final KeyDigest digest)
    {
        final SealedKey sealed = sealed(digest);
        return null != sealed && sealer.hasSealingKeyOf(sealed);
    }

    /** The cluster's record of a key, or null. */
    public SealedKey sealed(final KeyDigest digest)
    {
        return null == replica ? null : replica.sealedKeys().find(digest);
    }

    /** A live view of the cluster's records. */
    public Collection<SealedKey> allSealed()
    {
        return null == replica ? List.of() : replica.sealedKeys().all();
    }

    /**
     * The keys in force, sorted. It visits every key, so do not call it on an event loop.
     *
     * @param accountId negative for all accounts.
     */
    public List<ApiKey> all(final long accountId)
    {
        return digests(accountId).map(this::peek).filter(Objects::nonNull)
            .sorted(Comparator.comparing(ApiKey::key)).toList();
    }

    /** The cluster's ADMIN and CASHIER keys that are in force. */
    public List<ApiKey> staff()
    {
        return null == replica ? List.of() :
            replica.sealedKeys().staff().stream().map(this::find).filter(Objects::nonNull).toList();
    }

    /** The labels of the staff's keys, by {@link ApiKey#name}. A revoked key has lost its label. */
    public Map<String, String> staffLabels()
    {
        final Map<String, String> labels = new HashMap<>();
        staff().stream().filter((key) -> null != key.label()).forEach((key) -> labels.put(key.name(), key.label()));
        return labels;
    }

    /** As {@link #all}, but the first {@code count} keys from a {@link KeyDigest#rank} on. It decrypts only those. */
    public List<ApiKey> page(final long accountId, final long fromRank, final int count)
    {
        final TreeSet<KeyDigest> first =
            new TreeSet<>(Comparator.comparingLong(KeyDigest::rank).thenComparingLong(KeyDigest::high));
        digests(accountId).filter((digest) -> digest.rank() >= fromRank).forEach((digest) ->
        {
            if (first.size() < count || digest.rank() <= first.last().rank())
            {
                first.add(digest);
            }
            if (first.size() > count)
            {
                first.pollLast();
            }
        });
        final List<ApiKey> keys = first.stream().map(this::peek).filter(Objects::nonNull).toList();
        // A key that was revoked meanwhile must not make this look like the last page.
        return count == first.size() && keys.size() < count ?
            Stream.concat(keys.stream(), page(accountId, first.last().rank() + 1, count - keys.size()).stream())
                .toList() :
            keys;
    }

    private Stream<KeyDigest> digests(final long accountId)
    {
        final Stream<KeyDigest> ofCluster = allSealed().stream()
            .filter((key) -> accountId < 0 || accountId == key.accountId())
            .filter((key) -> sealer.hasSealingKeyOf(key) || null != standIn(key))
            .map(SealedKey::digest);
        final Stream<KeyDigest> ofFile = file.unordered().stream()
            .filter((key) -> (accountId < 0 || accountId == key.accountId()) && null == sealed(key.digest()))
            .map(ApiKey::digest);
        return Stream.concat(ofCluster, ofFile);
    }

    /** Opens a key without keeping it. Null if it is not in force. */
    private ApiKey peek(final KeyDigest digest)
    {
        final SealedKey sealed = sealed(digest);
        return null == sealed ? file.find(digest) : open(sealed);
    }

    /** Why the gateway may have missed a revocation, or null if its keys are recent enough. */
    public String whyStale()
    {
        if (null == replica)
        {
            return null;
        }
        final long ageNs = replica.keysAgeNs();
        if (KeyReplica.NEVER_CONFIRMED == ageNs)
        {
            return "the API keys have not been read from the cluster yet";
        }
        if (!isReplicated() && file.isIgnored())
        {
            return "api.keys.import is false, and the cluster has no API keys: they need feature level 7";
        }
        // The limit also holds below feature level 7, because the level may have been raised since.
        if (ageNs > maxAgeNs)
        {
            return "the cluster last confirmed the API keys " + TimeUnit.NANOSECONDS.toMillis(ageNs) +
                " ms ago; api.keys.max.age.ms is " + TimeUnit.NANOSECONDS.toMillis(maxAgeNs);
        }
        return isReconciled ? null : NOT_RECONCILED;
    }

    /** Whether a restore may have lost a revocation. Unlike stale keys, that leaves the gateway ready. */
    public boolean isLocked()
    {
        return null != replica && replica.sealedKeys().areLocked();
    }

    public void requireUnlocked()
    {
        if (isLocked())
        {
            throw ApiErrors.busy(LOCKED);
        }
    }

    /** Throws a busy error if the gateway may have missed a revocation. */
    public void requireFresh()
    {
        requireUnlocked();
        final String reason = whyStale();
        if (null != reason)
        {
            throw ApiErrors.busy(reason);
        }
    }

    /**
     * Call it for a key that was not found. Throws a busy error if the key is valid but this gateway cannot decrypt it,
     * so that its owner tries another gateway.
     */
    public void requireReadable(final KeyDigest digest)
    {
        final SealedKey sealed = sealed(digest);
        if (null != sealed && !sealed.isRevoked() && !sealer.hasSealingKeyOf(sealed))
        {
            throw ApiErrors.busy("this gateway lacks the sealing key of the API key; see sealing.keys");
        }
    }

    /** Why {@link #find} has no key with this digest. */
    public String whyAbsent(final KeyDigest digest)
    {
        final SealedKey sealed = sealed(digest);
        return null != sealed && isWithheld(sealed) ?
            "this gateway's key file and the cluster disagree on the key; the gateway's log names the cure" :
            "no such key";
    }

    /** The record whose listen key this is, even an expired one; null if there is none. */
    public SealedKey findByListenKey(final String listenKey)
    {
        final SealedKey sealed =
            ListenKeyRegistry.isListenKey(listenKey) ? sealed(KeyDigest.parse(listenKey, 0)) : null;
        final String expected = null == sealed ? null : sealer.listenKeyOf(sealed);
        return null != expected && MessageDigest.isEqual(
            expected.getBytes(StandardCharsets.US_ASCII), listenKey.getBytes(StandardCharsets.US_ASCII)) ?
            sealed : null;
    }

    /** The listen key that the cluster has for a key, or null. */
    public String listenKeyOf(final ApiKey key)
    {
        final SealedKey sealed = sealed(key.digest());
        return null == sealed ? null : sealer.listenKeyOf(sealed);
    }

    /** Null if the gateway ignores the keys of its file. */
    public KeyFileReconciler reconciler()
    {
        return reconciler;
    }

    /** Records that the file's keys are in the journal, and its edits have been sent to the cluster. */
    public void onReconciled()
    {
        isReconciled = true;
    }

    /** Registers a listener for revoked or changed API keys. It gets the old key, on any thread. */
    public void whenVoid(final Consumer<ApiKey> listener)
    {
        voidListeners.add(listener);
    }

    /** Registers a listener for the cluster's listen keys that are closed. It may be called on any thread. */
    void whenListenKeyClosed(final Consumer<String> listener)
    {
        listenKeyListeners.add(listener);
    }

    private void onClusterChange(final SealedKey old, final SealedKey key)
    {
        refresh(key.digest(), false);
        final boolean isClosed = null != old && old.listenOpenedTimeNs() != key.listenOpenedTimeNs();
        final String listenKey = isClosed ? sealer.listenKeyOf(old) : null;
        if (null != listenKey)
        {
            listenKeyListeners.forEach((listener) -> listener.accept(listenKey));
        }
    }

    /**
     * Updates a decrypted key to the cluster's record, and passes the replaced key to the listeners. The record is read
     * under the map's lock, so a request cannot put back a key that an event has just invalidated.
     *
     * @param isNeeded whether to decrypt a key that no request has used yet.
     */
    private ApiKey refresh(final KeyDigest digest, final boolean isNeeded)
    {
        final MutableReference<ApiKey> voided = new MutableReference<>();
        final Opened current = opened.compute(digest, (ignore, known) ->
        {
            final SealedKey sealed = sealed(digest);
            final ApiKey old = null == known ? file.find(digest) : known.key();
            if (null == sealed || null == old && !isNeeded || null != known && known.version() == sealed.version())
            {
                return known;
            }
            final ApiKey key = open(sealed);
            if (null != key && key.isSameAs(old))
            {
                return new Opened(old, sealed.version());
            }
            voided.set(old);
            return null == key ? null : new Opened(key, sealed.version());
        });
        if (null != voided.get())
        {
            voidListeners.forEach((listener) -> listener.accept(voided.get()));
        }
        return null == current ? null : current.key();
    }
}
