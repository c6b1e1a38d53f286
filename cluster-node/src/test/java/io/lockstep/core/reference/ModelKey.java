package io.lockstep.core.reference;

/** An API key in the reference model, or the fields of a command about one. */
final class ModelKey
{
    record Digest(long high, long low)
    {
    }

    final Digest digest;
    String name = "";
    String issuedBy = "";
    /** Empty for a revoked key. */
    String sealed = "";
    long accountId;
    long version;
    long issuedTimeNs;
    long listenOpenedTimeNs;
    long listenExpireTimeNs;
    int permissions;

    ModelKey(final Digest digest)
    {
        this.digest = digest;
    }

    /** Without its listen key. */
    ModelKey copy()
    {
        final ModelKey copy = new ModelKey(digest);
        copy.name = name;
        copy.issuedBy = issuedBy;
        copy.sealed = sealed;
        copy.accountId = accountId;
        copy.version = version;
        copy.issuedTimeNs = issuedTimeNs;
        copy.permissions = permissions;
        return copy;
    }

    boolean isRevoked()
    {
        return sealed.isEmpty();
    }

    boolean isValid()
    {
        return name.matches("[ -~]+") && issuedBy.matches("[ -~]*") && !sealed.isEmpty() && accountId >= 0 &&
            version >= 0 && version < Long.MAX_VALUE / 2 && issuedTimeNs >= 0;
    }

    Line line(final String word)
    {
        return new Line(word).with("high", digest.high).with("low", digest.low).with("name", name)
            .with("account", accountId).with("permissions", permissions).with("version", version)
            .with("by", issuedBy).with("issued", issuedTimeNs).with("opened", listenOpenedTimeNs)
            .with("expires", listenExpireTimeNs).with("length", sealed.length()).with("sealed", sealed);
    }
}
