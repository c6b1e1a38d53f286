package io.lockstep.gateway.api.admin;

import io.lockstep.settings.Defaults;

/**
 * The gateway's settings on which admin routes depend.
 *
 * @param hasStrictStaffKeys tells admin tools to create new staff keys that require route signatures.
 * @param defaults determine the feature level and the fill limit that a genesis sets.
 */
public record AdminSettings(boolean hasStrictStaffKeys, Defaults defaults)
{
    /** The settings of a configuration that has none of these keys. */
    public static final AdminSettings UNSET = new AdminSettings(false, Defaults.IMPLIED);
}
