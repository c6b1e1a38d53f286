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
 * The keys that a process takes, each declared once. Reads them, and explains them to people.
 * <p>
 * Declare all keys in a static initialiser; after that any thread may read.
 */
public final class Settings
{
    private static final int HELP_WIDTH = 100;
    private static final String HELP_INDENT = "    ";

    private final Map<String, Setting<?>> byName = new LinkedHashMap<>();
    private final Map<String, Setting<?>> byFormerName = new LinkedHashMap<>();

    /**
     * Declare a key that may be left out.
     *
     * @param name        of the key.
     * @param rule        for its values.
     * @param defaultText value where the file has none.
     * @param help        what it is for.
     * @param <T>         type of its values.
     * @return the key.
     */
    public <T> Setting<T> add(final String name, final Rule<T> rule, final String defaultText, final String help)
    {
        return declare(new Setting<>(name, rule, defaultText, defaultText, false, help));
    }

    /**
     * Declare a key that every file must have.
     *
     * @param name of the key.
     * @param rule for its values.
     * @param help what it is for.
     * @param <T>  type of its values.
     * @return the key.
     */
    public <T> Setting<T> addRequired(final String name, final Rule<T> rule, final String help)
    {
        return declare(new Setting<>(name, rule, null, "required", true, help));
    }

    /**
     * Declare a key whose value is null where the file has none, or an empty one.
     *
     * @param name      of the key.
     * @param rule      for its values.
     * @param otherwise what happens without a value.
     * @param help      what it is for.
     * @param <T>       type of its values.
     * @return the key.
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

    /**
     * Keep a key's former name working.
     *
     * @param formerName of the key.
     * @param successor  that has its value.
     */
    public void addFormerName(final String formerName, final Setting<?> successor)
    {
        byFormerName.put(formerName, successor);
    }

    /**
     * @param file of Java properties.
     * @return the values.
     * @throws SettingsException that names every wrong line.
     */
    public SettingValues read(final Path file)
    {
        try
        {
            return new SettingValues(this, PropertiesText.parse(TextFile.read(file)), file.toString());
        }
        catch (final IOException ex)
        {
            throw SettingsException.unreadable(file, ex);
        }
    }

    /**
     * @param properties by key.
     * @return the values.
     * @throws SettingsException that names every wrong key.
     */
    public SettingValues of(final Properties properties)
    {
        final List<PropertiesText.Entry> entries = new ArrayList<>();
        for (final String key : new TreeSet<>(properties.stringPropertyNames()))
        {
            entries.add(new PropertiesText.Entry(key, properties.getProperty(key).strip(), "", false));
        }
        return new SettingValues(this, entries, "");
    }

    Collection<Setting<?>> all()
    {
        return byName.values();
    }

    /** The key of this name in any letter case, or null. */
    Setting<?> find(final String name)
    {
        return byName.get(Typed.visible(name).toLowerCase(Locale.ROOT));
    }

    /** The key that once had this name, or null. */
    Setting<?> findByFormerName(final String name)
    {
        return byFormerName.get(Typed.visible(name).toLowerCase(Locale.ROOT));
    }

    /** The key whose name is almost this one, or null. */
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

    /** How many letters must be added, removed or replaced to make one text the other. */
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

    /**
     * @return every key with its default, what it is for and what it takes, for {@code --help}.
     */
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

    /**
     * @return the same as a table in Markdown.
     */
    public String markdown()
    {
        final StringBuilder text = new StringBuilder("| key | default | what it is for | value |\n|---|---|---|---|\n");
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
