package io.lockstep.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;

/**
 * The configuration keys of a process, each declared once. It reads configuration files and generates their
 * documentation.
 * <p>
 * Declare all keys in a static initialiser; after that any thread may read.
 */
public final class Settings
{
    private static final int HELP_WIDTH = 100;
    private static final String HELP_INDENT = "    ";

    private final Map<String, Setting<?>> byName = new LinkedHashMap<>();
    private final Map<String, Setting<?>> byFormerName = new LinkedHashMap<>();
    private final Map<Setting<?>, ChangedDefault> changes = new LinkedHashMap<>();

    /** Declares a key with a default value. */
    public <T> Setting<T> add(final String name, final Rule<T> rule, final String defaultText, final String help)
    {
        return declare(new Setting<>(name, rule, defaultText, defaultText, false, help));
    }

    /** Declares {@link Defaults#KEY}. It must precede the keys that depend on it. */
    public Setting<Defaults> addDefaults()
    {
        return addOptional(Defaults.KEY, Defaults.RULE, "none",
            "the release whose defaults apply; a key that is set overrides it. A new exchange should have " +
            Defaults.LATEST);
    }

    /** Declares a key whose default depends on {@link Defaults#KEY}. */
    public <T> Setting<T> add(final ChangedDefault change, final Rule<T> rule, final String help)
    {
        if (!byName.containsKey(Defaults.KEY))
        {
            throw new IllegalStateException("declared before " + Defaults.KEY + ": " + change.key());
        }
        final Setting<T> setting = add(change.key(), rule, change.oldValue(),
            help + "; " + change.newValue() + " from " + Defaults.KEY + "=" + change.since() + " on");
        changes.put(setting, change);
        return setting;
    }

    /** Declares a key that every file must have. */
    public <T> Setting<T> addRequired(final String name, final Rule<T> rule, final String help)
    {
        return declare(new Setting<>(name, rule, null, "required", true, help));
    }

    /**
     * Declares a key whose value is null when it is absent or empty. {@code otherwise} describes the behaviour then.
     */
    public <T> Setting<T> addOptional(
        final String name, final Rule<T> rule, final String otherwise, final String help)
    {
        return declare(new Setting<>(name, rule, null, otherwise, false, help));
    }

    private <T> Setting<T> declare(final Setting<T> setting)
    {
        if (null != byName.put(setting.name(), setting))
        {
            throw new IllegalStateException("declared twice: " + setting.name());
        }
        return setting;
    }

    /** Keeps a key's deprecated name working. */
    public void addFormerName(final String formerName, final Setting<?> successor)
    {
        byFormerName.put(formerName, successor);
    }

    /**
     * Reads a properties file.
     *
     * @throws SettingsException listing every invalid line.
     */
    public SettingValues read(final Path file)
    {
        try
        {
            return new SettingValues(this, PropertiesParser.parse(TextFile.read(file)), file.toString());
        }
        catch (final IOException ex)
        {
            throw SettingsException.unreadable(file, ex);
        }
    }

    /**
     * Validates properties that are not from a file.
     *
     * @throws SettingsException listing every invalid key.
     */
    public SettingValues of(final Properties properties)
    {
        final List<PropertiesParser.Entry> entries = new ArrayList<>();
        for (final String key : new TreeSet<>(properties.stringPropertyNames()))
        {
            entries.add(new PropertiesParser.Entry(key, properties.getProperty(key).strip(), "", false));
        }
        return new SettingValues(this, entries, "");
    }

    Collection<Setting<?>> all()
    {
        return byName.values();
    }

    /** @param defaults null if the configuration names no release. */
    String defaultText(final Setting<?> setting, final Defaults defaults)
    {
        final ChangedDefault change = changes.get(setting);
        return null == change || null == defaults ? setting.defaultText() : change.valueIn(defaults);
    }

    /** Returns the key with this name, ignoring case, or null. */
    Setting<?> find(final String name)
    {
        return byName.get(ValueSanitizer.visible(name).toLowerCase(Locale.ROOT));
    }

    /** Returns the key with this deprecated name, or null. */
    Setting<?> findByFormerName(final String name)
    {
        return byFormerName.get(ValueSanitizer.visible(name).toLowerCase(Locale.ROOT));
    }

    /** Returns the key to suggest for a misspelt name, or null. */
    Setting<?> findSimilar(final String name)
    {
        Setting<?> similar = null;
        int least = 1 + Math.min(2, name.length() / 3);
        for (final Setting<?> setting : byName.values())
        {
            final int distance = Math.abs(name.length() - setting.name().length()) >= least ?
                least : distance(name.toLowerCase(Locale.ROOT), setting.name());
            if (distance < least)
            {
                least = distance;
                similar = setting;
            }
        }
        return similar;
    }

    /** Returns the Levenshtein distance. */
    private static int distance(final String from, final String to)
    {
        int[] above = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++)
        {
            above[j] = j;
        }
        for (int i = 1; i <= from.length(); i++)
        {
            final int[] row = new int[to.length() + 1];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++)
            {
                final int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, 1 + Math.min(above[j], row[j - 1]));
            }
            above = row;
        }
        return above[to.length()];
    }

    /** Returns the text of {@code --help}: every key with its default, description and valid values. */
    public String help()
    {
        final StringBuilder text = new StringBuilder();
        for (final Setting<?> setting : byName.values())
        {
            final String preset = setting.defaultText();
            text.append(setting.name()).append(null == preset ? " (" + setting.otherwise() + ")" : "=" + preset);
            int column = HELP_WIDTH;
            for (final String word : (setting.help() + " (" + setting.rule().wording() + ")").split(" "))
            {
                final boolean isNewLine = column + 1 + word.length() > HELP_WIDTH;
                column = (isNewLine ? HELP_INDENT.length() : column + 1) + word.length();
                text.append(isNewLine ? "\n" + HELP_INDENT : " ").append(word);
            }
            text.append('\n');
        }
        return text.toString();
    }

    /** Returns the content of {@link #help} as a Markdown table. */
    public String markdown()
    {
        final StringBuilder text = new StringBuilder("| key | default | description | value |\n|---|---|---|---|\n");
        for (final Setting<?> setting : byName.values())
        {
            final String preset = setting.defaultText();
            text.append("| `").append(setting.name()).append("` | ")
                .append(null == preset ? setting.otherwise() : preset.isEmpty() ? "empty" : '`' + preset + '`')
                .append(" | ").append(cell(setting.help()))
                .append(" | ").append(cell(setting.rule().wording())).append(" |\n");
        }
        return text.toString();
    }

    private static String cell(final String text)
    {
        return text.replace("|", "\\|").replace("<", "&lt;");
    }
}
