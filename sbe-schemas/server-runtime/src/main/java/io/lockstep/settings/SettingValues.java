package io.lockstep.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The validated values of one configuration. Immutable. */
public final class SettingValues
{
    private final Map<Setting<?>, Object> values = new LinkedHashMap<>();
    private final Map<Setting<?>, PropertiesParser.Entry> entries = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    SettingValues(final Settings settings, final List<PropertiesParser.Entry> typed, final String file)
    {
        final List<String> errors = new ArrayList<>();
        typed.stream().filter((entry) -> null != settings.findByFormerName(entry.key()))
            .forEach((entry) -> takeFormer(settings.findByFormerName(entry.key()), entry));
        for (final PropertiesParser.Entry entry : typed)
        {
            final Setting<?> setting = settings.find(entry.key());
            if (null != setting)
            {
                take(setting, entry);
            }
            else if (null == settings.findByFormerName(entry.key()))
            {
                final Setting<?> similar = settings.findSimilar(entry.key());
                errors.add(entry.error("unknown key; " +
                    (null == similar ? "see --help for the valid keys" : "did you mean " + similar.name() + "?"))
                    .getMessage());
            }
        }
        for (final Setting<?> setting : settings.all())
        {
            try
            {
                final Defaults defaults = (Defaults)values.get(settings.find(Defaults.KEY));
                values.put(setting, valueOf(setting, settings.defaultText(setting, defaults), file));
            }
            catch (final SettingsException ex)
            {
                errors.add(ex.getMessage());
            }
        }
        if (!errors.isEmpty())
        {
            throw new SettingsException(String.join(System.lineSeparator(), errors));
        }
    }

    private void takeFormer(final Setting<?> successor, final PropertiesParser.Entry entry)
    {
        warnings.add(entry.error("was renamed to " + successor.name() + "; the old name still works").getMessage());
        entries.put(successor, entry);
    }

    private void take(final Setting<?> setting, final PropertiesParser.Entry entry)
    {
        final PropertiesParser.Entry earlier = entries.put(setting, entry);
        if (null != earlier)
        {
            warnings.add(entry.error("is set twice; this value wins").getMessage());
        }
    }

    private Object valueOf(final Setting<?> setting, final String defaultText, final String file)
    {
        final PropertiesParser.Entry entry = entries.get(setting);
        if (null == entry)
        {
            if (setting.isRequired())
            {
                throw new SettingsException(
                    setting.name() + ": missing; it is required" + (file.isEmpty() ? "" : " (" + file + ")"));
            }
            return null == defaultText ? null : setting.rule().read(
                new PropertiesParser.Entry(setting.name(), defaultText, "", false));
        }
        if (entry.value().isEmpty() && !"".equals(defaultText))
        {
            if (null != defaultText || setting.isRequired())
            {
                throw entry.error("has no value; " + (setting.isRequired() ?
                    "it is required" : "remove the line for the default, " + defaultText));
            }
            return null;
        }
        return setting.rule().read(entry);
    }

    /** Returns the value of a declared setting; null only for an optional one that is not set. */
    @SuppressWarnings("unchecked")
    public <T> T get(final Setting<T> setting)
    {
        if (!values.containsKey(setting))
        {
            throw new IllegalArgumentException("not declared: " + setting.name());
        }
        return (T)values.get(setting);
    }

    /** Returns whether the configuration has the key, even if its value is the default. */
    public boolean isSet(final Setting<?> setting)
    {
        return entries.containsKey(setting);
    }

    /** Returns the value of a setting whose rule limits it to the int range. */
    public int getInt(final Setting<Long> setting)
    {
        return Math.toIntExact(get(setting));
    }

    /** Returns an exception for a value that conflicts with other settings. Its message names the key and line. */
    public SettingsException error(final Setting<?> setting, final String message)
    {
        final PropertiesParser.Entry entry = entries.get(setting);
        return null == entry ? new SettingsException(setting.name() + ": " + message) : entry.error(message);
    }

    /** @throws SettingsException naming {@code partner}, if only one of the two is set. */
    public void requireBothOrNone(final Setting<?> setting, final Setting<?> partner)
    {
        if (null == get(setting) != (null == get(partner)))
        {
            throw error(partner, "must be given with " + setting.name());
        }
    }

    /** Returns warnings about deprecated key names and duplicate keys. */
    public List<String> warnings()
    {
        return List.copyOf(warnings);
    }

    /** Returns all effective values as a properties file that gives the same configuration. */
    public String describe()
    {
        final StringBuilder text = new StringBuilder();
        values.forEach((setting, value) -> text.append(setting.name()).append('=')
            .append(null == value ? "" : PropertiesParser.escape(Rule.print(value))).append('\n'));
        return text.toString();
    }
}
