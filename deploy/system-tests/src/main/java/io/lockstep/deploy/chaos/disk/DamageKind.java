package io.lockstep.deploy.chaos.disk;

/** What may go wrong with a file. */
public enum DamageKind
{
    HEADER_BIT("a flipped bit in a frame header"),
    PAYLOAD_BIT("a flipped bit in a payload"),
    /** In a file without frames. */
    FLIPPED_BIT("a flipped bit"),
    ZEROED_BLOCK("a zeroed block"),
    /** A block holds data that belongs elsewhere. */
    MISDIRECTED_BLOCK("a misdirected block"),
    CUT("cut short"),
    MISSING("missing"),
    /** The file has the content of an earlier day: the disk has lost writes, or someone has put back an old copy. */
    EARLIER("of an earlier day"),
    EMPTY("empty");

    private final String words;

    DamageKind(final String words)
    {
        this.words = words;
    }

    public String words()
    {
        return words;
    }

    /** Whether it changes at most one block, and leaves the file's length. */
    public boolean isLocal()
    {
        return switch (this)
        {
            case HEADER_BIT, PAYLOAD_BIT, FLIPPED_BIT, ZEROED_BLOCK, MISDIRECTED_BLOCK -> true;
            case CUT, MISSING, EARLIER, EMPTY -> false;
        };
    }
}
