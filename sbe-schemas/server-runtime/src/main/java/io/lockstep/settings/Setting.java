package io.lockstep.settings;

/**
 * The declaration of one configuration key.
 *
 * @param defaultText default value, or null for none.
 * @param otherwise describes the behaviour without a value, for {@code --help}.
 * @param help describes the key, for {@code --help} and the manual.
 * @param <T> type of its values.
 */
public record Setting<T>(
    String name, Rule<T> rule, String defaultText, String otherwise, boolean isRequired, String help)
{
}
