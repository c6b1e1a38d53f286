package io.lockstep.market.file;

/** A market's name, split into its two assets. */
public record Symbol(String base, String quote)
{
    /** The name with a slash, which has only one reading. */
    String separated()
    {
        return base + "/" + quote;
    }

    Symbol reversed()
    {
        return new Symbol(quote, base);
    }

    @Override
    public String toString()
    {
        return base + quote;
    }
}
