package io.lockstep.settings;

/**
 * One key that a process takes.
 *
 * @param name        of the key.
 * @param rule        for its values.
 * @param defaultText value where the file has none, or null.
 * @param otherwise   what happens without a value, in words.
 * @param isRequired  whether the file must have it.
 * @param help        what it is for, in words.
 * @param <T>         type of its values.
 */
public record Setting<T>(
    String name, Rule<T> rule, String defaultText, String otherwise, boolean isRequired, String help)
{
}
