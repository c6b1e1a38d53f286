package io.lockstep.settlement.export;

import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Digests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Writes one file per UTC day. A file gets its final name only when it is complete. A .proof file beside it records its
 * SHA-256 digest and its range of events. Single-threaded.
 */
final class DailyFileWriter implements AutoCloseable
{
    private final Path directory;
    private final DailyExporter.Kind kind;
    private final ExportOptions options;
    private LocalDate day;
    private DigestOutputStream out;
    private long lineCount;
    private long firstSeq;
    private long firstHash;

    /** The last event that was read. Chain id and hash are unsigned. */
    record Place(long chainId, long eventSeq, long chainHash)
    {
    }

    /** Creates the directory if it is missing. */
    DailyFileWriter(final Path directory, final DailyExporter.Kind kind, final ExportOptions options) throws IOException
    {
        this.directory = Files.createDirectories(directory);
        this.kind = kind;
        this.options = options;
    }

    static LocalDate dayOf(final long clusterTimeNs)
    {
        return Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(clusterTimeNs)).atOffset(ZoneOffset.UTC)
            .toLocalDate();
    }

    /** Completes the current file, if any, and starts the file of the next day. */
    void begin(final LocalDate next, final Place last) throws IOException
    {
        end(last);
        day = next;
        firstSeq = last.eventSeq + 1;
        firstHash = last.chainHash;
        lineCount = 0;
        out = new DigestOutputStream(Files.newOutputStream(file(".part")), Digests.sha256());
        if (DailyExporter.Kind.TRADES == kind)
        {
            write(TradeRecordMapper.HEADER);
        }
    }

    LocalDate day()
    {
        return day;
    }

    void line(final String line) throws IOException
    {
        if (DailyExporter.Kind.ORDER_BOOK != kind)
        {
            write(line);
        }
        else
        {
            // The schema forbids a report without orders, so the document starts with its first record.
            write((0 == lineCount ? Auth118Encoder.documentStart(options, day) + '\n' : ",") + line);
        }
        lineCount++;
    }

    private void write(final String line) throws IOException
    {
        out.write(line.getBytes(StandardCharsets.UTF_8));
        out.write('\n');
    }

    /** Completes the current file and writes its proof: at the end of the day, or of the recorded events. */
    void end(final Place last) throws IOException
    {
        if (null == day)
        {
            return;
        }
        if (DailyExporter.Kind.ORDER_BOOK == kind && lineCount > 0)
        {
            write(Auth118Encoder.DOCUMENT_END);
        }
        out.close();
        final boolean hasOrders = DailyExporter.Kind.ORDER_RECORDS == kind || DailyExporter.Kind.ORDER_BOOK == kind;
        final String digest = HexFormat.of().formatHex(out.getMessageDigest().digest());
        DurableFiles.rename(file(".part"), file(""));
        Files.writeString(file(".proof"), """
            file=%s
            sha256=%s
            records=%d
            venue.mic=%s
            chain.id=%s
            events.first=%d
            events.last=%d
            chain.hash.before=%s
            chain.hash.last=%s
            """.formatted(file("").getFileName(), digest, lineCount, hasOrders ? options.mic() : "",
            Long.toUnsignedString(last.chainId), firstSeq, last.eventSeq, Long.toUnsignedString(firstHash),
            Long.toUnsignedString(last.chainHash)) + (hasOrders ? options.proofLines() : ""));
        System.out.println(file("") + ": " + lineCount + " records of events " + firstSeq + " to " + last.eventSeq);
        day = null;
    }

    private Path file(final String more)
    {
        return directory.resolve(kind.word + '-' + day + kind.ending + more);
    }

    @Override
    public void close() throws IOException
    {
        if (null != day)
        {
            // The export failed; delete the partial file.
            out.close();
            Files.deleteIfExists(file(".part"));
        }
    }
}
