package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;

import java.util.List;
import java.util.Set;

/**
 * Finds the records with which keys were originally imported. The cluster itself keeps only each key's latest record.
 */
@FunctionalInterface
public interface ImportHistory
{
    /** It blocks. The result lacks the keys that were not imported, or whose events have been deleted. */
    List<SealedKey> importsOf(Set<KeyDigest> digests);
}
