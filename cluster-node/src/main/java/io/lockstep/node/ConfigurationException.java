package io.lockstep.node;

/** Thrown for invalid configuration. The message names the key and the violated rule. */
public final class ConfigurationException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    public ConfigurationException(final String message)
    {
        super(message);
    }
}
