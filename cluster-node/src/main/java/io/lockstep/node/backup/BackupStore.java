package io.lockstep.node.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Holds backups, and the event segments that they share. A backup is built in a local folder. Each {@code file} is a
 * segment's place in that folder. Only one process at a time may write to a store.
 */
public interface BackupStore
{
    /** A backup is named after its start time. */
    Pattern NAME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\dZ");

    /** Returns an empty folder in which to build the backup. */
    Path begin(String name) throws IOException;

    /** Whether added segments take room on that folder's disk. */
    boolean isLocal();

    List<EventSegment> segments() throws IOException;

    /** Takes a new segment into the backup, and shares it. It replaces a damaged one. */
    void add(EventSegment segment, Path file) throws IOException;

    /** Writes a shared segment to the file, for a check. Returns false if it is unreadable. */
    boolean read(EventSegment segment, Path file) throws IOException;

    /** Takes a shared segment into the backup, without reading it. The file does not exist. */
    void reuse(EventSegment segment, Path file) throws IOException;

    /**
     * Makes the backup durable and visible, and only then deletes the oldest ones.
     *
     * @param segments the backup's shared segments, by file name.
     * @return where the backup is.
     */
    String commit(String name, Map<String, EventSegment> segments, int kept, RoomGuard room) throws IOException;

    /**
     * Deletes the unfinished work. Shared segments stay for the next attempt.
     *
     * @param isOutOfRoom deletes also those that no backup has, if they are local.
     */
    void cleanUp(boolean isOutOfRoom) throws IOException;

    /** The backups to delete, of names in order. The new one stays even if a wrong clock gave others later names. */
    static List<String> expired(final List<String> names, final String newName, final int kept)
    {
        final List<String> others = names.stream().filter((name) -> !name.equals(newName)).toList();
        return others.subList(0, Math.max(0, others.size() - (kept - 1)));
    }
}
