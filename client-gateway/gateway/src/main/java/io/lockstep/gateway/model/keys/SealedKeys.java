package io.lockstep.gateway.model.keys;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.sbe.common.SiteChange;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.ListenKeyChangedDecoder;
import io.lockstep.sbe.snapshot.ApiKeyRecordDecoder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * The exchange's API keys, including revoked ones. The model's thread changes them, and any thread may read them.
 * <p>
 * An event overwrites the fields that it changes. So if a key was saved at a later event than the rest of the model, it
 * is correct again once the replay has passed that event.
 */
public final class SealedKeys
{
    private static final SealedKey BLANK = SealedKey.revoked(new KeyDigest(0, 0));
    /** The bits of CASHIER and ADMIN. */
    private static final int STAFF_PERMISSIONS = 0b1100;

    private final Map<KeyDigest, SealedKey> byDigest = new ConcurrentHashMap<>();
    private final Set<KeyDigest> staff = ConcurrentHashMap.newKeySet();
    /** Oldest first. A save walks this list while keys are added. */
    private final List<KeyDigest> digests = new ArrayList<>();
    private BiConsumer<SealedKey, SealedKey> listener;
    private volatile boolean areLocked;

    /**
     * Whether all keys are locked. After a restore, no key may be used until the lost revocations have been applied
     * again.
     */
    public boolean areLocked()
    {
        return areLocked;
    }

    public void areLocked(final boolean value)
    {
        areLocked = value;
    }

    /** The listener gets a key's old state, which may be null, and its new one. */
    public void listen(final BiConsumer<SealedKey, SealedKey> newListener)
    {
        listener = newListener;
    }

    public BiConsumer<SealedKey, SealedKey> listener()
    {
        return listener;
    }

    /** Returns null for a key that the exchange has never known. */
    public SealedKey find(final KeyDigest digest)
    {
        return byDigest.get(digest);
    }

    public int size()
    {
        return byDigest.size();
    }

    /** A live view, in no order. */
    public Collection<SealedKey> all()
    {
        return Collections.unmodifiableCollection(byDigest.values());
    }

    /** A live view of the keys that can request or approve, or could until they were revoked. */
    public Set<KeyDigest> staff()
    {
        return Collections.unmodifiableSet(staff);
    }

    /** A copy, in the order in which the cluster first had the keys. */
    public List<SealedKey> oldestFirst()
    {
        final List<KeyDigest> copy;
        synchronized (digests)
        {
            copy = new ArrayList<>(digests);
        }
        return copy.stream().map(this::find).toList();
    }

    public void apply(final ApiKeyChangedDecoder event)
    {
        final byte[] sealed = new byte[event.sealedBytes()];
        event.getSealedKey(sealed, 0, sealed.length);
        put(new SealedKey(
            digestOf(event.digestHigh(), event.digestLow()), event.accountId(), event.keyVersion(),
            event.permissions(), sealed, event.issuedBy().intern(), event.issuedTimeNs(), 0, 0));
    }

    public void apply(final ApiKeyRevokedDecoder event)
    {
        put(SealedKey.revoked(digestOf(event.digestHigh(), event.digestLow())));
    }

    public void apply(final ListenKeyChangedDecoder event)
    {
        final SealedKey key = find(new KeyDigest(event.digestHigh(), event.digestLow()));
        put(key.withListenKey(event.openedTimeNs(), event.expireTimeNs()));
    }

    public void apply(final ClosureChangedDecoder event)
    {
        if (SiteChange.EPOCH_BEGUN == event.siteChange() || SiteChange.KEYS_UNLOCKED == event.siteChange())
        {
            areLocked = SiteChange.EPOCH_BEGUN == event.siteChange();
        }
    }

    /** A copy without the listener, in time proportional to the number of keys. */
    public SealedKeys copy()
    {
        final SealedKeys copy = new SealedKeys();
        copy.byDigest.putAll(byDigest);
        copy.staff.addAll(staff);
        copy.digests.addAll(digests);
        copy.areLocked = areLocked;
        return copy;
    }

    public void restore(final ApiKeyRecordDecoder record)
    {
        final KeyDigest digest = new KeyDigest(record.digestHigh(), record.digestLow());
        final byte[] sealed = new byte[record.sealedKeyLength()];
        record.getSealedKey(sealed, 0, sealed.length);
        put(0 == sealed.length ? SealedKey.revoked(digest) : new SealedKey(
            digest, record.accountId(), record.keyVersion(), record.permissions(), sealed, record.issuedBy().intern(),
            record.issuedTimeNs(), 0, 0).withListenKey(record.listenOpenedTimeNs(), record.listenExpireTimeNs()));
    }

    /** Saves the key with this index, or loads one. */
    public void image(final ModelSerializer image, final int index)
    {
        final SealedKey key = image.isReading() ? BLANK : find(digests.get(index));
        final SealedKey copy = new SealedKey(
            new KeyDigest(image.value(key.digest().high()), image.value(key.digest().low())),
            image.value(key.accountId()), image.value(key.version()), image.value(key.permissions()),
            image.bytes(key.sealed()), image.text(key.issuedBy()).intern(), image.value(key.issuedTimeNs()),
            image.value(key.listenOpenedTimeNs()), image.value(key.listenExpireTimeNs()));
        if (image.isReading())
        {
            put(copy);
        }
    }

    /** Returns a known key's existing digest object, to save heap: the map and the list retain that object anyway. */
    private KeyDigest digestOf(final long high, final long low)
    {
        final KeyDigest digest = new KeyDigest(high, low);
        final SealedKey known = find(digest);
        return null == known ? digest : known.digest();
    }

    private void put(final SealedKey key)
    {
        final SealedKey old = byDigest.put(key.digest(), key);
        if (null == old)
        {
            synchronized (digests)
            {
                digests.add(key.digest());
            }
        }
        if (0 != (key.permissions() & STAFF_PERMISSIONS))
        {
            staff.add(key.digest());
        }
        if (null != listener)
        {
            listener.accept(old, key);
        }
    }
}
