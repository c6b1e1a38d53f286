package io.lockstep.node.backup;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a complete segment file of the event stream. A restore reuses positions, so the hashes are part of it.
 *
 * @param from the position of its first frame.
 * @param previousHash the chain hash before its first event; 0 if that was not known.
 * @param lastHash the chain hash of its last event.
 */
public record EventSegment(long from, long end, long previousHash, long lastHash)
{
    private static final Pattern NAME = Pattern.compile("(\\d{18})-(\\d{18})-(\\p{XDigit}{16})-(\\p{XDigit}{16})");

    static Optional<EventSegment> parse(final String name)
    {
        final Matcher parts = NAME.matcher(name);
        return !parts.matches() ? Optional.empty() : Optional.of(new EventSegment(
            Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)),
            Long.parseUnsignedLong(parts.group(3), 16), Long.parseUnsignedLong(parts.group(4), 16)));
    }

    String name()
    {
        return String.format("%018d-%018d-%016x-%016x", from, end, previousHash, lastHash);
    }
}
