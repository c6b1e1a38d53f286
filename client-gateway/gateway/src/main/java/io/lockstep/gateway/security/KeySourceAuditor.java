package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds the keys that may have been withdrawn by an edit of the key file's source, made before any gateway began to
 * track that source. Not thread-safe.
 */
final class KeySourceAuditor
{
    /** Imports that are further apart belong to different starts of a gateway. */
    private static final long MAX_IMPORT_DURATION_NS = TimeUnit.MINUTES.toNanos(1);

    private final ApiKeyFile file;
    private final SealedKeys cluster;
    private final KeySealer sealer;
    private final ImportHistory imports;

    KeySourceAuditor(
        final ApiKeyFile file, final SealedKeys cluster, final KeySealer sealer, final ImportHistory imports)
    {
        this.file = file;
        this.cluster = cluster;
        this.sealer = sealer;
        this.imports = imports;
    }

    /** Returns the valid keys that the source lacks or restricts, except later additions to the key file. */
    List<ApiKey> withdrawnBy(final ApiKeyFile source, final long sourceTimeNs)
    {
        final long copyImportedNs = source.unordered().stream().map((key) -> cluster.find(key.digest()))
            .filter(KeySourceAuditor::isAsImported).mapToLong((key) -> key.issuedTimeNs() + MAX_IMPORT_DURATION_NS)
            .max().orElse(Long.MAX_VALUE);
        return Stream.concat(file.all().stream(), withoutLine(source).stream())
            .filter((key) -> mayWithdraw(source.find(key.key()), key))
            .filter((key) -> mayDateFrom(Math.max(sourceTimeNs, copyImportedNs), cluster.find(key.digest()))).toList();
    }

    /** Whether the key is unchanged since its import. Only then is its issue time sure to be the time of the import. */
    private static boolean isAsImported(final SealedKey key)
    {
        return null != key && !key.isRevoked() && SealedKey.IMPORTED_VERSION == key.version();
    }

    private static boolean mayDateFrom(final long timeNs, final SealedKey key)
    {
        return isAsImported(key) ? key.issuedTimeNs() <= timeNs : null == key || !key.isRevoked();
    }

    /** The cluster's keys whose lines were removed from the key file as a clean-up, as the 0.6.0 manual advises. */
    private Collection<ApiKey> withoutLine(final ApiKeyFile source)
    {
        final Map<KeyDigest, ApiKey> keys = new LinkedHashMap<>();
        final Set<KeyDigest> changed = new HashSet<>();
        for (final SealedKey sealed : cluster.oldestFirst())
        {
            final KeyDigest digest = sealed.digest();
            final ApiKey ofSource = source.find(digest);
            final ApiKey key = sealed.isRevoked() || null != file.find(digest) ||
                null != file.journal().history(digest) ? null : sealer.open(sealed);
            if (null != key && null != ofSource)
            {
                // A rotation has withdrawn the source's secret already.
                keys.put(digest, sealed.wasIssuedByApi() ? key.with(ofSource.credential()) : key);
                if (SealedKey.IMPORTED_VERSION != sealed.version() && mayWithdraw(ofSource, key))
                {
                    changed.add(digest);
                }
            }
            else if (null != key && !(sealed.wasIssuedByApi() && KeySealer.mayBeDerived(key.key())))
            {
                keys.put(digest, key);
            }
        }
        if (!changed.isEmpty())
        {
            imports.importsOf(changed).stream().map(sealer::open).filter(Objects::nonNull)
                .forEach((key) -> keys.put(key.digest(), key));
        }
        return keys.values();
    }

    private static boolean mayWithdraw(final ApiKey ofSource, final ApiKey own)
    {
        return null == ofSource || KeyAttribute.ACCOUNT.differs(ofSource, own) ||
            !ofSource.permissions().containsAll(own.permissions()) || KeyAttribute.CREDENTIAL.differs(ofSource, own) ||
            KeyAttribute.ADDRESSES.differs(ofSource, own) && !ofSource.addresses().texts().isEmpty() ||
            ofSource.requiresRouteSignature() && !own.requiresRouteSignature();
    }
}
