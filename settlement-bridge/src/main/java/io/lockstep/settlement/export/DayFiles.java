package io.lockstep.settlement.export;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Lines in a file for each day, in UTC. A file has its name when it is whole; a second one names it, with its digest
 * and the events that it was made from. Single-threaded.
 */
final class DayFiles implements AutoCloseable
{
    private final Path directory;
    private final DayExport.Kind kind;
    private final ExportOptions options;
    private LocalDate day;
    private DigestOutputStream out;
    private long lineCount;
    private long firstSeq;
    private long firstHash;

    /**
     * The last event that was read.
     *
     * @param chainId   of its chain, unsigned.
     * @param eventSeq  of it.
     * @param chainHash of it, unsigned.
     */
    record Place(long chainId, long eventSeq, long chainHash)
    {
    }

    /** The directory is made when it is missing. */
    DayFiles(final Path directory, final DayExport.Kind kind, final ExportOptions options) throws IOException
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

    /** The first event of a day; what came before is done. */
    void begin(final LocalDate next, final Place last) throws IOException
    {
        end(last);
        day = next;
        firstSeq = last.eventSeq + 1;
        firstHash = last.chainHash;
        lineCount = 0;
        out = new DigestOutputStream(Files.newOutputStream(file(".part")), sha256());
        if (DayExport.Kind.TRADES == kind)
        {
            write(TradeRecords.HEADER);
        }
    }

    LocalDate day()
    {
        return day;
    }

    void line(final String line) throws IOException
    {
        if (DayExport.Kind.ORDER_BOOK != kind)
        {
            write(line);
        }
        else
        {
            // The schema has no report without an order, so the document begins with its first record.
            write((0 == lineCount ? Auth118Encoder.documentStart(options, day) + '\n' : ",") + line);
        }
        lineCount++;
    }

    private void write(final String line) throws IOException
    {
        out.write(line.getBytes(StandardCharsets.UTF_8));
        out.write('\n');
    }

    /** The day is over, or nothing more is known of it. */
    void end(final Place last) throws IOException
    {
        if (null == day)
        {
            return;
        }
        if (DayExport.Kind.ORDER_BOOK == kind && lineCount > 0)
        {
            write(Auth118Encoder.DOCUMENT_END);
        }
        out.close();
        final boolean hasOrders = DayExport.Kind.ORDER_RECORDS == kind || DayExport.Kind.ORDER_BOOK == kind;
        final String digest = HexFormat.of().formatHex(out.getMessageDigest().digest());
        Files.move(file(".part"), file(""), StandardCopyOption.REPLACE_EXISTING);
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
            // Something went wrong on the way: half a day is no record.
            out.close();
            Files.deleteIfExists(file(".part"));
        }
    }

    private static MessageDigest sha256()
    {
        try
        {
            return MessageDigest.getInstance("SHA-256");
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
