package io.lockstep.settings;

import java.util.Arrays;
import java.util.List;

import static io.lockstep.settings.Defaults.V0_7;
import static io.lockstep.settings.Defaults.V0_8;

/** Every default that a release has changed in a way that a program could notice. */
public enum ChangedDefault
{
    STRICT_STAFF_KEYS("api.keys.strict.staff", "gateway", V0_7, "false", "true"),
    EXECUTION_IDS("execution.ids", "gateway", V0_7, "event", "report"),
    FIX_ORDER_ID("fix.replace.keeps.order.id", "gateway", V0_7, "false", "true"),
    FIX_SHARED_LOGON("fix.logon.shared", "gateway", V0_7, "true", "false"),
    FIX_CONTRADICTIONS("fix.contradictions", "gateway", V0_8, "ignore", "reject"),
    PAYOUT_FENCE("fence.payouts", "standby", V0_7, "false", "true");

    private final String key;
    private final String process;
    private final Defaults since;
    private final String oldValue;
    private final String newValue;

    ChangedDefault(
        final String key, final String process, final Defaults since, final String oldValue, final String newValue)
    {
        this.key = key;
        this.process = process;
        this.since = since;
        this.oldValue = oldValue;
        this.newValue = newValue;
    }

    /** Those that are configuration keys. */
    public static List<ChangedDefault> keys()
    {
        return Arrays.stream(values()).filter((change) -> !change.process.isEmpty()).toList();
    }

    public String key()
    {
        return key;
    }

    /** The kind of process whose configuration has the key, such as {@code gateway}. */
    public String process()
    {
        return process;
    }

    public Defaults since()
    {
        return since;
    }

    /** The value in a configuration that has neither this key nor {@link Defaults#KEY}. */
    public String oldValue()
    {
        return oldValue;
    }

    public String valueIn(final Defaults defaults)
    {
        return defaults.has(this) ? newValue : oldValue;
    }
}
