package io.lockstep.deploy.command;

import io.lockstep.settings.Defaults;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Picocli mixin for {@code --defaults}, which the commands that set up an exchange share. */
public final class DefaultsOption
{
    @Option(names = "--defaults", paramLabel = "0.6|0.7|0.8", converter = Converter.class,
        description = "The release whose defaults apply. Give a new exchange 0.8, or 0.6 for that release's " +
            "programs. The setting persists. Without it, a new exchange has 0.7.")
    private Defaults release;

    /** Null if the option is not given. */
    public Defaults release()
    {
        return release;
    }

    static final class Converter implements ITypeConverter<Defaults>
    {
        @Override
        public Defaults convert(final String text)
        {
            final Defaults named = Defaults.RULE.parse(text);
            if (null == named)
            {
                throw new TypeConversionException("must be " + Defaults.RULE.wording() + ", not " + text);
            }
            return named;
        }
    }
}
