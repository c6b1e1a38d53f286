package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.EventChain;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.Digests;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A finished record: a folder in {@code loss.dir}. Its exact events make it a source for a later record. */
final class LossRecord implements EventStore
{
    static final String SUMMARY = "README.txt";
    static final String PROPERTIES = "record.properties";
    /** Each event follows its length, a big-endian 32-bit integer. */
    static final String EVENTS = "events.sbe";
    /** The ApiKeyChanged events from any source, in the format of {@link #EVENTS}. */
    static final String KEYS = "keys.sbe";
    static final String PROPOSED = "proposed.csv";
    static final String SUMS = "SHA256SUMS";
    /** The operator's copy of {@link #PROPOSED}, from which lines may be deleted. */
    static final String CORRECTIONS = "corrections.csv";
    /** Exists while a correction is open, so that the bridge need not read them all. */
    static final String OPEN = "corrections.open";
    /** Exists once the stores' rebuild has been requested. */
    static final String REALIGNED = "realigned";

    private final Path folder;
    private final Properties properties = new Properties();

    LossRecord(final Path folder)
    {
        this.folder = folder;
        try (InputStream in = Files.newInputStream(folder.resolve(PROPERTIES)))
        {
            properties.load(in);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    Path folder()
    {
        return folder;
    }

    /** Records are numbered from 1. */
    long number()
    {
        return number("record");
    }

    /** The last event that the restored and the lost history share. */
    long sharedSeq()
    {
        return number("shared.seq");
    }

    /** The position after that event, or null in a record of an earlier release. */
    SinkPosition shared()
    {
        return !properties.containsKey("shared.position") ? null : new SinkPosition(
            number("chain.id"), new Checkpoint(sharedSeq(), number("shared.position"), number("shared.hash")));
    }

    /** That event's cluster time. Only a record with {@link #shared} has it. */
    long sharedTimeNs()
    {
        return number("shared.time.ns");
    }

    /** The highest order id up to that event. Only a record with {@link #shared} has it. */
    long highestSharedOrderId()
    {
        return number("shared.order.id");
    }

    /** The chain hash of the first lost event, which identifies the lost history; 0 if no source had that event. */
    long branchHash()
    {
        return number("branch.hash");
    }

    /** The cluster's last event when the record was made. Its corrections come later. */
    long restoredSeq()
    {
        return number("restored.seq");
    }

    /**
     * Whether the record was made for this cluster, and not for an earlier restore that has been undone. A record that
     * is older than the readable events is assumed to belong to this cluster, so that its corrections are not proposed
     * again.
     */
    boolean belongsTo(final RestoredHistory restored)
    {
        return RestoredHistory.Verdict.FORKED !=
            restored.judge(new Checkpoint(restoredSeq(), number("restored.position"), number("restored.hash")));
    }

    /** Whether every source was read whole, and no lost event is missing between them. */
    boolean isComplete()
    {
        return Boolean.parseBoolean(properties.getProperty("complete"));
    }

    /** The events that the record lists. */
    List<EventRange> ranges()
    {
        return words("lost.ranges").map(EventRange::of).toList();
    }

    /** Whether the record has read a source that ended at this position, or has the event. */
    boolean covers(final SinkPosition position)
    {
        if (words("source.ends").anyMatch(end(position)::equals))
        {
            return true;
        }
        final SettlementEvent event = ranges().stream().anyMatch((range) -> range.contains(position.eventSeq())) ?
            first(position.eventSeq()) : null;
        return null != event && event.chainHash() == position.checkpoint().chainHash();
    }

    static String end(final SinkPosition position)
    {
        return position.eventSeq() + "/" + Long.toUnsignedString(position.checkpoint().chainHash());
    }

    @Override
    public String name()
    {
        return "record " + folder.getFileName();
    }

    @Override
    public SinkPosition last()
    {
        return new SinkPosition(
            number("chain.id"), new Checkpoint(number("events.last.seq"), 0, number("events.last.hash")));
    }

    @Override
    public void read(final long fromSeq, final Predicate<SettlementEvent> handler)
    {
        read(EVENTS, fromSeq, handler);
    }

    /** Whether {@link #EVENTS} has all events that the record lists. */
    boolean isExact()
    {
        return number("events.count") == number("lost.events");
    }

    void read(final String file, final long fromSeq, final Predicate<SettlementEvent> handler)
    {
        final EventView view = new EventView();
        final long chainId = number("chain.id");
        try (DataInputStream in =
            new DataInputStream(new BufferedInputStream(Files.newInputStream(folder.resolve(file)))))
        {
            while (in.available() > 0)
            {
                final byte[] bytes = in.readNBytes(in.readInt());
                final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
                final long eventSeq = view.wrap(buffer, 0).header().eventSeq();
                final long chainHash = buffer.getLong(bytes.length - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN);
                if (eventSeq >= fromSeq && !handler.test(new SettlementEvent(eventSeq, 0, chainHash, chainId, bytes)))
                {
                    return;
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** @throws LossException when a file is missing, or differs from its checksum. */
    void requireIntact() throws IOException
    {
        for (final String line : Files.readAllLines(folder.resolve(SUMS)))
        {
            final Path file = folder.resolve(line.substring(line.indexOf(' ')).strip());
            if (!Files.exists(file) || !line.startsWith(digest(file)))
            {
                throw new LossException(file + " is missing or was changed; only " + CORRECTIONS + " may be edited");
            }
        }
    }

    private static String digest(final Path file) throws IOException
    {
        try (DigestInputStream in = new DigestInputStream(Files.newInputStream(file), Digests.sha256()))
        {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        }
    }

    private long number(final String key)
    {
        return Long.parseUnsignedLong(properties.getProperty(key));
    }

    private Stream<String> words(final String key)
    {
        return Arrays.stream(properties.getProperty(key).split(" ")).filter((word) -> !word.isEmpty());
    }
}
