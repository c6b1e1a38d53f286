package io.lockstep.settings.testing;

import io.lockstep.settings.Settings;

import java.io.IOException;
import java.nio.file.Path;

/** Checks the manual's configuration page against the keys that a process declares. */
public final class ConfigurationPage
{
    private static final Path PAGE = Path.of("docs", "reference", "configuration.md");

    private ConfigurationPage()
    {
    }

    /**
     * @return the page, found from the folder of any module.
     */
    public static Path find()
    {
        return ManualTable.find(PAGE);
    }

    /**
     * Fail unless the page shows these keys.
     *
     * @param process  whose table it is, as the comment before the table has it.
     * @param settings of the process.
     * @throws IOException when the page cannot be read or written.
     */
    public static void assertShows(final String process, final Settings settings) throws IOException
    {
        ManualTable.assertShows(PAGE, "keys of " + process, settings.markdown());
    }
}
