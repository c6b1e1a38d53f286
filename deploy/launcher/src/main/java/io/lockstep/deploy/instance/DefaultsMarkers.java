package io.lockstep.deploy.instance;

import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The three marker files in which release 0.7.0 kept an instance's defaults. Those of 0.6.0 are empty. Stateless. */
final class DefaultsMarkers
{
    static final String GATEWAY = "gateway-defaults";
    static final String FIX = "fix";

    private static final Map<String, List<ChangedDefault>> CONTENT = Map.of(
        GATEWAY, List.of(ChangedDefault.STRICT_STAFF_KEYS, ChangedDefault.EXECUTION_IDS),
        FIX, List.of(ChangedDefault.FIX_ORDER_ID, ChangedDefault.FIX_SHARED_LOGON),
        Instance.STANDBY, List.of(ChangedDefault.PAYOUT_FENCE));

    private DefaultsMarkers()
    {
    }

    /** As in that release, FIX or a standby that is added for the first time gets its new defaults. */
    static SetUpDefaults read(final Path dir)
    {
        final Map<ChangedDefault, String> kept = new EnumMap<>(ChangedDefault.class);
        CONTENT.forEach((marker, changes) ->
        {
            final Path file = dir.resolve(marker);
            if (Files.exists(file) || GATEWAY.equals(marker))
            {
                final Map<Object, Object> values = Files.exists(file) ? UncheckedIo.properties(file) : Map.of();
                changes.forEach((change) ->
                    kept.put(change, values.getOrDefault(change.key(), change.oldValue()).toString()));
            }
        });
        kept.entrySet().removeIf((value) -> value.getValue().equals(value.getKey().valueIn(Defaults.IMPLIED)));
        return new SetUpDefaults(Defaults.IMPLIED, kept, false);
    }

    /** What a marker holds, so that the instance behaves the same after a rollback to 0.7.0. */
    static Map<String, String> content(final String marker, final SetUpDefaults defaults)
    {
        return CONTENT.get(marker).stream().collect(Collectors.toMap(ChangedDefault::key, defaults::valueOf));
    }
}
