package io.lockstep.settings;

import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;

class ChangedDefaultTest
{
    @Test
    void shouldBeInTheManual() throws IOException
    {
        final StringBuilder table = new StringBuilder(
            "| name | since | old | new | risk of the old value | before you change it |\n|---|---|---|---|---|---|\n");
        for (final ChangedDefault change : ChangedDefault.values())
        {
            table.append("| `%s`%s | %s | %s | %s | %s | %s |\n".formatted(
                change.key(), change.process().isEmpty() ? "" : ", a key of the " + change.process(), change.since(),
                change.oldValue(), change.newValue(), change.risk(), change.advice()));
        }
        ManualTable.assertShows(Path.of("docs", "operating", "defaults.md"), "defaults", table.toString());
    }
}
