package io.lockstep.node.storage;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.lockstep.sbe.EventStream;
import io.lockstep.util.Recording;

import java.util.List;

/** Finds recordings of the event stream in an archive. */
public final class EventRecordings
{
    private EventRecordings()
    {
    }

    /** Returns the recordings of the event stream, oldest first. */
    public static List<Recording> list(final AeronArchive archive)
    {
        return Recording.list(archive, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID);
    }

    /** Returns the id of the newest recording of the event stream, or -1. */
    public static long newestId(final AeronArchive archive)
    {
        return list(archive).stream().mapToLong(Recording::id).max().orElse(Aeron.NULL_VALUE);
    }
}
