package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records each state that a key has had in the key file, so that an edit can be distinguished from a stale copy of the
 * file. A line has a key's digest and the fingerprints of its attributes. A line with only a digest marks the key as in
 * doubt: it may have come from this file, in an unknown state. Lines are only appended, so gateways can share a key
 * file. Thread-safe.
 */
final class KeyFileJournal
{
    private static final Logger LOGGER = LoggerFactory.getLogger(KeyFileJournal.class);
    private static final Pattern LINE = Pattern.compile(
        "[0-9a-f]{" + KeyDigest.HEX_LENGTH + "}(( [0-9a-f]{16}){" + KeyAttribute.values().length + "})?");

    private final Path sparePath;
    private final Map<KeyDigest, List<List<Long>>> histories = new ConcurrentHashMap<>();
    private final StringBuilder unwritten = new StringBuilder();
    private final boolean isNew;
    private final boolean wasEmptied;
    private volatile Path path;
    private boolean hasFlushed;

    /** @param sparePath is used permanently once the usual path cannot be written. */
    KeyFileJournal(final Path usualPath, final Path sparePath) throws IOException
    {
        this.sparePath = sparePath;
        path = Files.exists(sparePath) ? sparePath : usualPath;
        isNew = !Files.exists(path);
        wasEmptied = !isNew && 0 == Files.size(path);
        if (!isNew)
        {
            // Skip any line that a crash has torn. That is safe, because no action was based on such a line.
            Files.readAllLines(path, StandardCharsets.ISO_8859_1).stream().filter(LINE.asMatchPredicate())
                .forEach((line) -> put(KeyDigest.parse(line, 0),
                Stream.of(line.split(" ")).skip(1).map(HexFormat::fromHexDigitsToLong).toList()));
        }
    }

    Path path()
    {
        return path;
    }

    /** Whether there was no journal at the start, so that any imported key may have come from this key file. */
    boolean isNew()
    {
        return isNew;
    }

    /**
     * Whether an operator has truncated the journal since the last start. That is how operators keep keys valid that
     * are missing from the key file.
     */
    boolean wasEmptied()
    {
        return wasEmptied;
    }

    Set<KeyDigest> digests()
    {
        return Collections.unmodifiableSet(histories.keySet());
    }

    /**
     * The fingerprints of each state that the key had in the file, oldest first. Empty for a key in doubt, and null for
     * an unknown key.
     */
    List<List<Long>> history(final KeyDigest digest)
    {
        return histories.get(digest);
    }

    void record(final ApiKey key)
    {
        add(key.digest(), KeyAttribute.fingerprints(key));
    }

    void recordDoubt(final KeyDigest digest)
    {
        add(digest, List.of());
    }

    private synchronized void add(final KeyDigest digest, final List<Long> state)
    {
        final List<List<Long>> history = histories.get(digest);
        if (null == history || !state.equals(history.isEmpty() ? List.of() : history.getLast()))
        {
            put(digest, state);
            unwritten.append(digest.hex());
            state.forEach((fingerprint) -> unwritten.append(' ').append(HexFormat.of().toHexDigits(fingerprint)));
            unwritten.append('\n');
        }
    }

    private void put(final KeyDigest digest, final List<Long> state)
    {
        histories.put(digest, state.isEmpty() ? List.of() :
            Stream.concat(histories.getOrDefault(digest, List.of()).stream(), Stream.of(state)).toList());
    }

    /**
     * Makes the recorded states durable.
     *
     * @throws IOException if a journal exists but the states cannot be written, because the next start would trust the
     *     incomplete journal.
     */
    synchronized void flush() throws IOException
    {
        final boolean exists = Files.exists(path);
        if (unwritten.isEmpty() && (isNew || wasEmptied) && !hasFlushed)
        {
            // Write at least a newline, so that an empty journal always means that an operator has truncated it.
            unwritten.append('\n');
        }
        try
        {
            if (!exists && isNew && !hasFlushed)
            {
                create(path, "");
            }
            else if (exists && !unwritten.isEmpty())
            {
                // The leading newline terminates a line that a crash may have torn.
                Files.writeString(path, "\n" + unwritten, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
            }
        }
        catch (final IOException ex)
        {
            moveToSparePath(exists, ex);
        }
        // Set this even if no journal could be created. One that is created later would have only the later lines, and
        // so lack keys.
        hasFlushed = true;
        unwritten.setLength(0);
    }

    private void moveToSparePath(final boolean exists, final IOException cause) throws IOException
    {
        try
        {
            create(sparePath, exists ? Files.readString(path, StandardCharsets.ISO_8859_1) + '\n' : "");
            LOGGER.info("the key file's journal is now {}: {}", sparePath, cause.toString());
            path = sparePath;
        }
        catch (final IOException ex)
        {
            final String text = "cannot write the key file's journal as " + path + " or " + sparePath +
                "; set model.file to a file in a writable folder";
            if (exists)
            {
                throw new IOException(text, ex);
            }
            LOGGER.warn("{}. Until then, end a key with lockstep admin revoke-key, not in the file: {}", text,
                ex.toString());
        }
    }

    private void create(final Path file, final String earlierLines) throws IOException
    {
        ApiKeyFile.write(
            file, (earlierLines + unwritten).getBytes(StandardCharsets.ISO_8859_1),
            "." + ProcessHandle.current().pid() + ".new");
    }
}
