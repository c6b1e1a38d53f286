package io.lockstep.settlement.sink;

import io.lockstep.settings.SettingsException;

/** The configuration is invalid. The message names the key and the rule that it breaks. */
public final class ConfigurationException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    public ConfigurationException(final String message)
    {
        super(message);
    }

    ConfigurationException(final SettingsException cause)
    {
        super(cause.getMessage(), cause);
    }
}
