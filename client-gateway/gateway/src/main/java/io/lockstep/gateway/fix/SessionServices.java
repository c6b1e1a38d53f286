package io.lockstep.gateway.fix;

import io.lockstep.gateway.api.ApiRequestFilter;

import java.util.Map;
import java.util.function.LongSupplier;

/**
 * What all sessions of a gateway share.
 *
 * @param directory null if no session is stored.
 */
record SessionServices(
    ApiRequestFilter gate,
    Map<SessionKind, FixApplication.Factory> applications,
    Map<FixProfile, FixDictionary> dictionaries,
    LogonReplayGuard logons,
    SessionRegistry registry,
    SessionDirectory directory,
    FixLimits limits,
    FixMetrics metrics,
    LongSupplier epochMicros)
{
}
