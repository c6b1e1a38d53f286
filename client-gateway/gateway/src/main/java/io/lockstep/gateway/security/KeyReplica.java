package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;

import java.util.function.BiConsumer;

/** This gateway's copy of the API keys that the cluster stores. Thread-safe. */
public interface KeyReplica
{
    long NEVER_CONFIRMED = Long.MAX_VALUE;

    /** The keys as of now. Do not keep the result. */
    SealedKeys sealedKeys();

    /** The copy has every change that the cluster had made this long ago; {@link #NEVER_CONFIRMED} at first. */
    long keysAgeNs();

    /** Sets the listener that gets a key's old state, or null, and its new one. It must not block. */
    void listenToKeys(BiConsumer<SealedKey, SealedKey> listener);
}
