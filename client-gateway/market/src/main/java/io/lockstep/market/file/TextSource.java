package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * A text that can be read repeatedly: a plain file, a gzip file, or an entry of a zip archive. The content decides
 * which, because names lie.
 *
 * @param entry null unless the file is a zip archive.
 */
record TextSource(Path file, String entry)
{
    private static final int BUFFER_BYTES = 1 << 16;
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final String ZIP_MAGIC = "504b";
    private static final String GZIP_MAGIC = "1f8b";
    private static final String XLS_MAGIC = "d0cf";
    private static final Pattern NO_DATA = Pattern.compile("(?i)(.*/)?(\\.[^/]*|[^/]*\\.CHECKSUM|README[^/]*|)");

    /** Returns the texts of a file. */
    static List<TextSource> of(final Path file)
    {
        if (!Files.isRegularFile(file))
        {
            throw new ToolException(file + (Files.exists(file) ?
                ": is a directory or a pipe; name the files themselves" : ": no such file"));
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file)))
        {
            final String magic = magic(in);
            if (XLS_MAGIC.equals(magic))
            {
                throw workbook(file);
            }
            return ZIP_MAGIC.equals(magic) ? entries(file) : List.of(new TextSource(file, null));
        }
        catch (final IOException ex)
        {
            throw unreadable(file.toString(), ex);
        }
    }

    private static List<TextSource> entries(final Path file) throws IOException
    {
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1))
        {
            if (null != zip.getEntry("[Content_Types].xml") || null != zip.getEntry("content.xml"))
            {
                throw workbook(file);
            }
            final List<TextSource> texts = zip.stream().map(ZipEntry::getName)
                .filter((name) -> !NO_DATA.matcher(name).matches()).map((name) -> new TextSource(file, name)).toList();
            if (texts.isEmpty())
            {
                throw new ToolException(file + ": the archive has no data file");
            }
            return texts;
        }
    }

    private static ToolException workbook(final Path file)
    {
        return new ToolException(file + ": is a spreadsheet workbook; save it as CSV");
    }

    static ToolException unreadable(final String name, final IOException cause)
    {
        return new ToolException(name + ": is damaged or cannot be read: " + cause, cause);
    }

    static ToolException failure(final String name, final long line, final String cause)
    {
        return new ToolException(name + ", line " + line + ": " + cause);
    }

    /** The name for messages. */
    String name()
    {
        return null == entry ? file.toString() : file + " (" + entry + ")";
    }

    /** The symbol in the name of the entry or the file; null if there is none. */
    Symbol symbol()
    {
        final Symbol ofEntry = null == entry ? null : Symbol.inFileName(entry.substring(entry.lastIndexOf('/') + 1));
        return null != ofEntry ? ofEntry : Symbol.inFileName(file.getFileName().toString());
    }

    /** Opens the text after its byte-order mark. */
    BufferedReader open() throws IOException
    {
        final InputStream raw = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        try
        {
            final InputStream unzipped = null == entry ? raw : seekEntry(raw);
            final InputStream in = GZIP_MAGIC.equals(magic(unzipped)) ?
                new BufferedInputStream(new GZIPInputStream(unzipped, BUFFER_BYTES)) : unzipped;
            final BufferedReader reader = new BufferedReader(new InputStreamReader(in, charset(magic(in))));
            reader.mark(1);
            if (BYTE_ORDER_MARK != reader.read())
            {
                reader.reset();
            }
            return reader;
        }
        catch (final IOException ex)
        {
            raw.close();
            throw ex;
        }
    }

    /** Unlike ZipFile, ZipInputStream verifies the entry's checksum. */
    private InputStream seekEntry(final InputStream raw) throws IOException
    {
        final ZipInputStream zip = new ZipInputStream(raw, StandardCharsets.ISO_8859_1);
        for (ZipEntry next = zip.getNextEntry(); null != next; next = zip.getNextEntry())
        {
            if (entry.equals(next.getName()))
            {
                return new BufferedInputStream(zip, BUFFER_BYTES);
            }
        }
        throw new IOException("the entry is missing");
    }

    /** Single-byte code pages are read as UTF-8, because every value that matters is ASCII. */
    private static Charset charset(final String magic)
    {
        if ("feff".equals(magic) || magic.startsWith("00"))
        {
            return StandardCharsets.UTF_16BE;
        }
        return "fffe".equals(magic) || magic.endsWith("00") ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }

    private static String magic(final InputStream in) throws IOException
    {
        in.mark(2);
        final byte[] first = in.readNBytes(2);
        in.reset();
        return HexFormat.of().formatHex(first);
    }
}
