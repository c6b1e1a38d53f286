package io.lockstep.core;

import io.lockstep.core.types.ApiKeyState;

/** Gets each API key that is stored or revoked, also from a snapshot. */
@FunctionalInterface
public interface ApiKeyListener
{
    void onApiKey(ApiKeyState key);
}
