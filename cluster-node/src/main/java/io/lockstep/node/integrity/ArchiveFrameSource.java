package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.archive.EventFileName;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

/** Makes the frames of older events from the event archive's files. Calls block for as long as the store does. */
public final class ArchiveFrameSource implements FrameSource
{
    private final EventArchive archive;
    private final StoredRecording events;
    /** The open archive file, positioned at the first event that has not been returned yet. */
    private EventFile file;
    private long nextPosition = -1;
    private String failure = "";

    /** @param events the recording whose start the frames precede. */
    ArchiveFrameSource(final EventArchive archive, final StoredRecording events)
    {
        this.archive = archive;
        this.events = events;
    }

    /**
     * Returns the archive's files of a recording's own history, by their names alone.
     *
     * @param to the start of a term that the recording has.
     * @throws IOException if the archive lacks an event between the two positions.
     */
    public static List<EventFileName> files(
        final EventArchive archive, final StoredRecording events, final long from, final long to) throws IOException
    {
        final long[] hash = {0};
        new FrameScanner(events).scan(to, to + 1, (position, buffer, frame) ->
            hash[0] = RecordedFrames.isPadding(buffer, frame) ? 0 :
            EventFile.hashOf(buffer, frame, RecordedFrames.length(buffer, frame)));
        return List.copyOf(archive.history(from / EventStream.TERM_LENGTH, to / EventStream.TERM_LENGTH, hash[0]));
    }

    @Override
    public String name()
    {
        return archive.dir().toString();
    }

    @Override
    public Answer read(final Request request)
    {
        try
        {
            return request.from() == nextPosition || seek(request.from()) ?
                new Answer(Outcome.FOUND, nextFrames(request.to())) : Answer.of(Outcome.ABSENT);
        }
        catch (final IOException ex)
        {
            failure = "; " + ex.getMessage();
            return Answer.of(Outcome.ABSENT);
        }
    }

    /** Why the archive has not answered, after a semicolon; empty if it has. */
    String failure()
    {
        return failure;
    }

    /** Returns whether a frame begins at the position. */
    private boolean seek(final long position) throws IOException
    {
        nextPosition = -1;
        file = archive.read(files(archive, events, position, events.startPosition()).get(0));
        long reached = file.startPosition();
        while (file.next() && reached < position)
        {
            reached = file.position();
        }
        nextPosition = reached == position ? position : -1;
        return reached == position;
    }

    /**
     * Builds the next frames, up to the end of the term. An archive file ends with the first event of the next term, so
     * the gap before that event becomes padding.
     */
    private byte[] nextFrames(final long to)
    {
        final long endOfTerm = (nextPosition | EventStream.TERM_LENGTH - 1) + 1;
        final ByteArrayOutputStream frames = new ByteArrayOutputStream();
        while (nextPosition < Math.min(to, endOfTerm))
        {
            if (file.position() > endOfTerm)
            {
                frames.writeBytes(RecordedFrames.padding(events, nextPosition, endOfTerm));
                nextPosition = endOfTerm;
            }
            else
            {
                frames.writeBytes(
                    RecordedFrames.message(events, nextPosition, file.buffer(), file.offset(), file.length()));
                nextPosition = file.position();
                file.next();
            }
        }
        nextPosition = endOfTerm == nextPosition ? -1 : nextPosition;
        return frames.toByteArray();
    }
}
