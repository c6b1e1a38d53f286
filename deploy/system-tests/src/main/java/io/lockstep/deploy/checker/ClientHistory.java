package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.process.CommandFailure;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Every request, response and stream message of one seed's clients: decoded in memory, and as text in a file.
 * Thread-safe.
 */
final class ClientHistory implements AutoCloseable
{
    private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();
    private final Queue<StreamRecording> streams = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastRequestId = new AtomicLong();
    private final RunCounters tally = new RunCounters();
    private final long beginNs = System.nanoTime();
    private final ResponseMeter meter = new ResponseMeter();
    private final Writer file;
    private boolean isClosed;

    ClientHistory(final Path path)
    {
        try
        {
            file = Files.newBufferedWriter(path);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot write " + path + ": " + ex.getMessage(), ex);
        }
    }

    long nextRequestId()
    {
        return lastRequestId.incrementAndGet();
    }

    void add(final Attempt attempt, final String answer)
    {
        attempts.add(attempt);
        final Request request = attempt.request();
        if (!request.kind().isRead() && attempt.verdicts().get(0).isSuccess())
        {
            meter.onResponse();
        }
        write("request " + request.id() + " sent at " + TimeUnit.NANOSECONDS.toMicros(attempt.sentNs() - beginNs) +
            ' ' + request.kind() + ' ' + request.protocol() + ' ' + request.timestampMs() + ' ' + request.actions() +
            ' ' + request.target() + " => " + answer);
    }

    void add(final StreamRecording stream)
    {
        streams.add(stream);
    }

    /** Decodes a response and passes it to the handler. A response that cannot be decoded fails the run. */
    void read(
        final Request request, final String text, final Supplier<List<ActionResult>> decoder,
        final Transport.AnswerHandler handler)
    {
        List<ActionResult> verdicts;
        try
        {
            verdicts = decoder.get();
            if (verdicts.size() != request.actions().size())
            {
                throw new IllegalArgumentException(verdicts.size() + " verdicts");
            }
        }
        catch (final RuntimeException ex)
        {
            fail("cannot decode the response to " + request + " (" + ex + "): " + text);
            verdicts = ActionResult.onAll(request, ActionResult.Outcome.UNKNOWN, "unreadable");
        }
        handler.onAnswer(verdicts, text);
    }

    /** Wraps a task so that an exception fails the run. */
    Runnable guarded(final Runnable task)
    {
        return () ->
        {
            try
            {
                task.run();
            }
            catch (final RuntimeException | Error ex)
            {
                fail(ex + " at " + Arrays.stream(ex.getStackTrace()).limit(3).toList());
            }
        };
    }

    void fail(final String reason)
    {
        failures.add(reason);
        write("failure: " + reason);
    }

    /** Writes a line, prefixed with the microseconds since the start of the run. */
    synchronized void write(final String line)
    {
        try
        {
            if (!isClosed)
            {
                file.append(Long.toString(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - beginNs))).append(' ')
                    .append(line).append('\n');
            }
        }
        catch (final IOException ex)
        {
            isClosed = true;
            failures.add("the history cannot be written: " + ex.getMessage());
        }
    }

    /** Counts the successful responses to write requests. */
    ResponseMeter meter()
    {
        return meter;
    }

    Collection<Attempt> attempts()
    {
        return attempts;
    }

    Collection<StreamRecording> streams()
    {
        return streams;
    }

    Collection<String> failures()
    {
        return failures;
    }

    RunCounters tally()
    {
        return tally;
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        CloseHelper.close(file);
    }
}
