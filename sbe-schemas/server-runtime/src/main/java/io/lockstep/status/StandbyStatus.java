package io.lockstep.status;

import java.util.Map;

/**
 * A standby's {@code /status}.
 *
 * @param fields empty if the standby does not answer.
 */
public record StandbyStatus(Map<String, Object> fields)
{
    /** Whether the cluster no longer continues the standby's copy. Only an operator can decide which one to keep. */
    public boolean hasDiverged()
    {
        return "DIVERGED".equals(fields.get("role"));
    }
}
