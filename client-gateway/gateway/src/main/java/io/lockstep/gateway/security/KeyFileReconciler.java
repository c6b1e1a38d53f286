package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what an edit of the key file means for a key that the cluster has. It is a three-way merge of the file, the
 * cluster's key, and the file's earlier state in the journal. So an unedited stale file changes nothing, except
 * that it may withdraw a permission. Thread-safe.
 */
public final class KeyFileReconciler
{
    /**
     * The most keys that one edit of the file may revoke. A revocation is final, and a larger deletion more likely
     * means that the wrong file was deployed.
     */
    static final int MAX_DELETED_KEYS = 100;

    private static final Decision AGREED = new Decision(Action.NONE, null, null);

    private final ApiKeyFile file;
    private final KeyFileJournal journal;
    private final KeySealer sealer;
    private final KeyReplica replica;
    /** The file's keys that are fully reconciled. From then on the cluster's record applies to them. */
    private final Map<KeyDigest, ApiKey> settled = new ConcurrentHashMap<>();
    /** The imported states of keys that seemed edited at a start without a journal. */
    private final Map<KeyDigest, ApiKey> imported = new ConcurrentHashMap<>();
    private volatile ImportHistory imports = (digests) -> List.of();
    private volatile KeySourceMerger source;
    private volatile boolean hasBegun;

    /** What to do with a key. Unless it is {@code NONE}, the gateway rejects the key meanwhile. */
    public enum Action
    {
        NONE,
        /** Store other options or fewer permissions. */
        CONFIGURE,
        /** Store another credential, and perhaps other options. */
        ROTATE,
        REVOKE,
        /** An operator must decide. */
        REJECT
    }

    /**
     * @param key the key to store, for {@code CONFIGURE} and {@code ROTATE}.
     * @param reason for the log; null if there is nothing to say.
     */
    public record Decision(Action action, ApiKey key, String reason)
    {
    }

    KeyFileReconciler(final ApiKeyFile file, final KeySealer sealer, final KeyReplica replica)
    {
        this.file = file;
        this.journal = file.journal();
        this.sealer = sealer;
        this.replica = replica;
        file.whenVoid((old) ->
        {
            if (null == journal.history(old.digest()))
            {
                journal.record(old);
            }
        });
    }

    /**
     * Reads the key file's source, such as a container's secret. {@link #recordNewKeys} then copies the source's edits
     * into the key file.
     */
    public void follow(final Path sourcePath) throws IOException
    {
        source = new KeySourceMerger(sourcePath, file);
    }

    /** Call it before {@link #recordNewKeys}. */
    public void consult(final ImportHistory history)
    {
        imports = history;
    }

    /**
     * Journals the keys that the cluster does not have yet, and those in doubt. Call it only while the cluster's
     * records are up to date, and {@link #flush} before importing a key.
     *
     * @return at the first call without a journal, the number of imported keys that stay valid without a line; else 0.
     * @throws KeysInDoubtException if the policy does not decide on a key. Nothing is journaled then.
     */
    public long recordNewKeys(final DoubtPolicy policy) throws IOException
    {
        long withoutLine = 0;
        if (!hasBegun)
        {
            withoutLine = journal.isNew() ? beginJournal(policy) : 0;
            doubtIfFileWasLost();
            hasBegun = true;
        }
        if (null != source)
        {
            final SealedKeys cluster = replica.sealedKeys();
            source.merge(cluster, new KeySourceAuditor(file, cluster, sealer, imports), policy);
            source = null;
        }
        file.unordered().stream()
            .filter((key) -> null == journal.history(key.digest()) && null == replica.sealedKeys().find(key.digest()))
            .forEach(journal::record);
        return withoutLine;
    }

    /** Whether {@link #recordNewKeys} can throw. After one start, it can only once the source has been edited. */
    public boolean mayFindDoubts()
    {
        return journal.isNew() || null != source && source.mayBeEdited();
    }

    /**
     * Throws what {@link #recordNewKeys} would, and writes no file. Discard this reconciler afterwards.
     *
     * @throws KeysInDoubtException if the policy does not decide on a key.
     */
    public void dryRun(final DoubtPolicy policy)
    {
        if (journal.isNew())
        {
            beginJournal(policy);
        }
        doubtIfFileWasLost();
        if (null != source)
        {
            final SealedKeys cluster = replica.sealedKeys();
            source.findWithdrawals(cluster, new KeySourceAuditor(file, cluster, sealer, imports), policy);
        }
    }

    private long beginJournal(final DoubtPolicy policy)
    {
        final List<SealedKey> records = replica.sealedKeys().oldestFirst();
        final List<SealedKey> missing = DoubtPolicy.KEEP == policy ? List.of() : mayBeDeleted(records);
        findImports(records);
        final List<SealedKey> differing = records.stream().filter(this::conflictsWithFile).toList();
        if (DoubtPolicy.REJECT != policy && !(missing.isEmpty() && differing.isEmpty()))
        {
            throw new KeysInDoubtException(missing, differing);
        }
        missing.forEach((key) -> journal.recordDoubt(key.digest()));
        return records.stream().filter((key) -> !key.isRevoked() && !key.wasIssuedByApi())
            .filter((key) -> null == file.find(key.digest()) && null == journal.history(key.digest())).count();
    }

    /**
     * Looks up the imported state of keys that have changed in the cluster and conflict with the file. The file's
     * modification time does not prove an edit, because release 0.6.0 rewrites the file at each revocation.
     */
    private void findImports(final List<SealedKey> records)
    {
        final Set<KeyDigest> changed = records.stream().filter((key) -> SealedKey.IMPORTED_VERSION != key.version())
            .filter(this::conflictsWithFile).map(SealedKey::digest).collect(Collectors.toSet());
        if (!changed.isEmpty())
        {
            imports.importsOf(changed).stream().map(sealer::open).filter(Objects::nonNull)
                .forEach((key) -> imported.put(key.digest(), key));
        }
    }

    /** Ignores the permissions, because a change of those takes precedence and would hide the conflict. */
    private boolean conflictsWithFile(final SealedKey sealed)
    {
        final ApiKey ofFile = file.find(sealed.digest());
        final ApiKey ofCluster = null == ofFile || sealed.isRevoked() ? null : sealer.open(sealed);
        return null != ofCluster &&
            Action.REJECT == merge(ofFile, ofCluster.limitedTo(ofFile.permissions()), sealed).action();
    }

    /**
     * The cluster's keys that may have been deleted from this file. An import does not record its file, so any key that
     * arrived before this file's last change may have been in it. If the file has none of them left, it is assumed to
     * have been cleaned up as the 0.6.0 manual advises, and the result is empty.
     */
    private List<SealedKey> mayBeDeleted(final List<SealedKey> oldestFirst)
    {
        final Deque<SealedKey> missing = new ArrayDeque<>();
        boolean hasKeptKey = false;
        long arrivalTimeNs = Long.MAX_VALUE;
        for (int i = oldestFirst.size() - 1; i >= 0; i--)
        {
            final SealedKey sealed = oldestFirst.get(i);
            final ApiKey ofFile = file.find(sealed.digest());
            // A rotation overwrites a key's issue time, but not its position in the list. So a time that is out of
            // order reveals a rotation.
            final boolean isRotated = sealed.issuedTimeNs() > arrivalTimeNs;
            if (sealer.hasSealingKeyOf(sealed))
            {
                arrivalTimeNs = Math.min(arrivalTimeNs, sealed.issuedTimeNs());
                if (file.modifiedTimeNs() > arrivalTimeNs)
                {
                    hasKeptKey |= null != ofFile;
                    if (null == ofFile && (isRotated && hasKeptKey || !isCreatedByApi(sealed)))
                    {
                        missing.addFirst(sealed);
                    }
                }
            }
        }
        return hasKeptKey ? List.copyOf(missing) : List.of();
    }

    private void doubtIfFileWasLost()
    {
        final List<KeyDigest> deleted = journal.digests().stream()
            .filter((digest) -> null == file.find(digest) && !journal.history(digest).isEmpty())
            .filter((digest) -> !isRevoked(replica.sealedKeys().find(digest))).toList();
        final List<KeyDigest> kept = journal.digests().stream().filter((digest) -> null != file.find(digest)).toList();
        if (looksLost(deleted, kept, this::isTrader))
        {
            deleted.forEach(journal::recordDoubt);
        }
    }

    /**
     * Whether missing keys more likely mean a wrong file, or the clean-up that the 0.6.0 manual advised, than an
     * intended revocation.
     */
    static <K> boolean looksLost(final List<K> deleted, final List<K> kept, final Predicate<K> isTrader)
    {
        return deleted.size() > MAX_DELETED_KEYS || kept.isEmpty() ||
            deleted.stream().filter(isTrader).count() > 1 && kept.stream().noneMatch(isTrader);
    }

    private boolean isTrader(final KeyDigest digest)
    {
        final SealedKey sealed = replica.sealedKeys().find(digest);
        return null != sealed && ApiKey.NO_ACCOUNT != sealed.accountId();
    }

    private static boolean isRevoked(final SealedKey sealed)
    {
        return null != sealed && sealed.isRevoked();
    }

    /** The keys that the file has or had, unless they are settled. */
    public List<KeyDigest> unsettled()
    {
        return Stream.concat(
            file.unordered().stream().filter((key) -> key != settled.get(key.digest())).map(ApiKey::digest),
            journal.digests().stream().filter((digest) -> null == file.find(digest))).toList();
    }

    /** Whether the gateway must reject a key, because the cluster's record may lack an edit. */
    boolean withholds(final SealedKey sealed)
    {
        return Action.NONE != decide(sealed.digest(), file.find(sealed.digest()), sealed).action();
    }

    /**
     * Decides on a key, and journals the result. Call it again once the decision has been applied.
     *
     * @param sealed null if the cluster does not know the key.
     */
    public Decision reconcile(final KeyDigest digest, final SealedKey sealed)
    {
        final ApiKey ofFile = file.find(digest);
        final Decision decision = decide(digest, ofFile, sealed);
        if (null == ofFile || null == sealed)
        {
            return decision;
        }
        if (Action.NONE == decision.action() && sealer.hasSealingKeyOf(sealed))
        {
            journal.record(ofFile);
            settled.put(digest, ofFile);
        }
        else if (null == journal.history(digest) ||
            Action.REJECT == decision.action() && SealedKey.IMPORTED_VERSION == sealed.version())
        {
            // Journal the doubt, so that the key stays rejected even after resealing has changed its record.
            journal.recordDoubt(digest);
        }
        return decision;
    }

    /** Makes the results of {@link #recordNewKeys} and {@link #reconcile} durable. It blocks. */
    public void flush() throws IOException
    {
        journal.flush();
    }

    private Decision decide(final KeyDigest digest, final ApiKey ofFile, final SealedKey sealed)
    {
        if (isRevoked(sealed))
        {
            return AGREED;
        }
        if (null == ofFile)
        {
            return decideAbsent(digest, sealed);
        }
        final ApiKey ofCluster = null == sealed || ofFile == settled.get(digest) ? null : sealer.open(sealed);
        return null == ofCluster ? AGREED : merge(ofFile, ofCluster, sealed);
    }

    private Decision decideAbsent(final KeyDigest digest, final SealedKey sealed)
    {
        // Without a journal, a doubt can be detected only during the first pass. Evaluate this before reading the
        // history, because that pass journals each doubt before it ends.
        final boolean isInDoubt = journal.isNew() && !hasBegun && null != sealed && !isCreatedByApi(sealed);
        final List<List<Long>> history = journal.history(digest);
        if (null != history && !history.isEmpty())
        {
            return new Decision(Action.REVOKE, null, "it was deleted from the key file");
        }
        if (null == sealed || null == history && !isInDoubt)
        {
            return AGREED;
        }
        return new Decision(Action.REJECT, null, "it came from a key file, and api.keys.file lacks it. To end it, " +
            "run: lockstep admin revoke-key " + ApiKey.nameOf(digest) + ". To keep it, put its lines back " +
            "and restart. To keep all such keys, stop the gateway and run: truncate -s 0 " + journal.path());
    }

    private boolean isCreatedByApi(final SealedKey sealed)
    {
        final ApiKey key = sealed.wasIssuedByApi() ? sealer.open(sealed) : null;
        return null != key && KeySealer.mayBeDerived(key.key());
    }

    private Decision merge(final ApiKey ofFile, final ApiKey ofCluster, final SealedKey sealed)
    {
        final List<List<Long>> history = journal.history(ofFile.digest());
        ApiKey merged = ofCluster.limitedTo(ofFile.permissions());
        String conflict = null;
        for (final KeyAttribute attribute : KeyAttribute.values())
        {
            if (!attribute.differs(ofFile, ofCluster))
            {
                continue;
            }
            final List<Long> earlier = null == history ? List.of() :
                history.stream().map((state) -> state.get(attribute.ordinal())).toList();
            final long value = attribute.fingerprint(ofFile);
            if (earlier.isEmpty() || value == earlier.getLast())
            {
                final boolean isConflict = SealedKey.IMPORTED_VERSION == sealed.version() ||
                    earlier.isEmpty() && mayBeWithdrawal(attribute, ofFile, ofCluster, sealed, null != history);
                conflict = isConflict ? attribute.words() : conflict;
            }
            else if (attribute.fingerprint(ofCluster) != earlier.getLast() ||
                KeyAttribute.DIALECT != attribute && earlier.contains(value))
            {
                // A conflict: both the file and the cluster have changed, or the file has reverted to a withdrawn
                // value, as a stale copy would.
                conflict = attribute.words();
            }
            else if (KeyAttribute.ACCOUNT == attribute)
            {
                return new Decision(Action.REVOKE, null, "the key file gives it another account, which a key cannot " +
                    "change. For a new key, run: lockstep admin create-key");
            }
            else
            {
                merged = attribute.copy(merged, ofFile);
            }
        }
        return decisionOf(ofFile, ofCluster, merged, conflict);
    }

    /**
     * Whether a difference of unknown age may be an attempt to restrict the key. Otherwise it stems from a change
     * through the admin API, which leaves the file as it was.
     */
    private boolean mayBeWithdrawal(
        final KeyAttribute attribute,
        final ApiKey ofFile,
        final ApiKey ofCluster,
        final SealedKey sealed,
        final boolean isInDoubt)
    {
        final ApiKey asImported = imported.get(ofFile.digest());
        if (null != asImported && !attribute.differs(ofFile, asImported))
        {
            return false;
        }
        // The version of a changed key is the time of the change.
        final boolean mayBeLater = isInDoubt || file.modifiedTimeNs() > sealed.version();
        // Also compare with the issue time, so that a later unrelated change, such as resealing, does not hide a new
        // restriction.
        final boolean mayBeNew = mayBeLater || file.modifiedTimeNs() > sealed.issuedTimeNs();
        return switch (attribute)
        {
            case ACCOUNT -> true;
            case CREDENTIAL -> !sealed.wasIssuedByApi() && (mayBeLater || !ofFile.permits(Permission.ADMIN));
            case ADDRESSES -> !ofFile.addresses().texts().isEmpty() &&
                (ofCluster.addresses().texts().isEmpty() ? mayBeNew : mayBeLater);
            case ROUTE_SIGNATURE -> mayBeNew && ofFile.requiresRouteSignature();
            case DIALECT -> false;
        };
    }

    private Decision decisionOf(final ApiKey ofFile, final ApiKey ofCluster, final ApiKey merged, final String conflict)
    {
        if (!merged.isSameAs(ofCluster))
        {
            return sealer.fits(merged) ?
                new Decision(KeyAttribute.CREDENTIAL.differs(merged, ofCluster) ? Action.ROTATE : Action.CONFIGURE,
                merged, "it was edited in the key file") :
                new Decision(Action.REJECT, null, "as edited in the key file, it is too long for the cluster. " +
                "Shorten its address list, and restart");
        }
        if (null != conflict)
        {
            return new Decision(Action.REJECT, null, "the key file and the cluster disagree on its " + conflict +
                ", and either may be stale. Make them agree, in the file or with lockstep admin update-key, or run: " +
                "lockstep admin revoke-key " + ApiKey.nameOf(ofFile.digest()));
        }
        return ofCluster.permissions().containsAll(ofFile.permissions()) ? AGREED : new Decision(Action.NONE, null,
            "it keeps " + ofCluster.permissions() + " although the key file has " + ofFile.permissions() +
            ", because a key never gains a permission. For a new key, run: lockstep admin create-key");
    }
}
