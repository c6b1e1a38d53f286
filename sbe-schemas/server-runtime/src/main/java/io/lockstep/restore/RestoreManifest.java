package io.lockstep.restore;

import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * Describes the restore from which a data directory descends. Nodes whose manifests differ have different histories.
 *
 * @param id names one preparation of a backup; it is safe in file names.
 * @param backup the folder that was prepared.
 * @param lastCommonEventSeq the backup's last event. Later events differ from those of the lost history.
 * @param idFloor the lowest order id and trade id of the new history.
 */
public record RestoreManifest(
    String id,
    String backup,
    long lastCommonEventSeq,
    long lastCommonChainHash,
    long lastCommonEventPosition,
    long idFloor)
{
    /** The manifest's file in a data directory. */
    public static final String FILE = "restore.properties";
    /** This folder exists in a data directory while a restore replaces its content. No node may start on it. */
    public static final String INCOMING_FOLDER = "incoming";

    private static final String ID = "restore.id";
    private static final String BACKUP = "backup";
    private static final String EVENT_SEQ = "last.common.event.seq";
    private static final String CHAIN_HASH = "last.common.chain.hash";
    private static final String EVENT_POSITION = "last.common.event.position";
    private static final String ID_FLOOR = "id.floor";

    public RestoreManifest
    {
        if (null == id || !id.matches("[\\w-]{1,64}"))
        {
            throw new IllegalArgumentException(ID + ": must be 1 to 64 letters, digits and hyphens, not " + id);
        }
    }

    /**
     * Reads the manifest of a directory; empty if it was never restored.
     *
     * @throws IllegalStateException if the file is corrupt.
     */
    public static Optional<RestoreManifest> read(final Path dir)
    {
        final Path file = dir.resolve(FILE);
        try
        {
            return Files.exists(file) ? Optional.of(parse(Files.readString(file))) : Optional.empty();
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw new IllegalStateException("cannot read " + file + ": " + ex, ex);
        }
    }

    /** The inverse of {@link #text}. */
    public static RestoreManifest parse(final String text)
    {
        final Properties properties = UncheckedIo.properties(text);
        return new RestoreManifest(
            properties.getProperty(ID),
            properties.getProperty(BACKUP, ""),
            Long.parseLong(properties.getProperty(EVENT_SEQ)),
            Long.parseLong(properties.getProperty(CHAIN_HASH)),
            Long.parseLong(properties.getProperty(EVENT_POSITION)),
            Long.parseLong(properties.getProperty(ID_FLOOR)));
    }

    /** The content of the manifest's file. */
    public String text()
    {
        final Properties properties = new Properties();
        properties.setProperty(ID, id);
        properties.setProperty(BACKUP, backup);
        properties.setProperty(EVENT_SEQ, Long.toString(lastCommonEventSeq));
        properties.setProperty(CHAIN_HASH, Long.toString(lastCommonChainHash));
        properties.setProperty(EVENT_POSITION, Long.toString(lastCommonEventPosition));
        properties.setProperty(ID_FLOOR, Long.toString(idFloor));
        final StringWriter text = new StringWriter();
        UncheckedIo.run(() -> properties.store(text, null));
        // Strip the timestamp comment, so that every node's copy is identical.
        return text.toString().replaceFirst("^#.*\\R", "");
    }

    /** Writes the manifest into a directory, atomically. */
    public void write(final Path dir)
    {
        DurableFiles.write(dir.resolve(FILE), text());
    }
}
