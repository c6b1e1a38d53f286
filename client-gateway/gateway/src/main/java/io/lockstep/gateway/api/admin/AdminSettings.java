package io.lockstep.gateway.api.admin;

import io.lockstep.settings.Defaults;

/**
 * The gateway's settings on which admin routes depend.
 *
 * @param hasStrictStaffKeys tells tools to ask for route signatures in a new staff key.
 * @param defaults decide the feature level and the limit on fills of a genesis.
 */
public record AdminSettings(boolean hasStrictStaffKeys, Defaults defaults)
{
    /** Those of a configuration without these keys. */
    public static final AdminSettings UNSET = new AdminSettings(false, Defaults.IMPLIED);
}
