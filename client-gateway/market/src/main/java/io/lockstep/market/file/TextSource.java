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
 * A text that can be read repeatedly: a plain file, a gzip file, or an entry of a zip archive. The type is detected
 * from the content, because file names are unreliable.
 *
 * @param entry null unless the file is a zip archive.
 */
record TextSource(Path file, String entry, boolean isJson)
{
    private static final int BUFFER_BYTES = 1 << 16;
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final String ZIP_MAGIC = "504b";
    private static final String GZIP_MAGIC = "1f8b";
    private static final int HEAD_BYTES = 512;
    /** A CSV header may also start with a bracket, as in [Time]. */
    private static final Pattern JSON_START = Pattern.compile("\\s*(\\{\\s*\"|\\[\\s*([\\[\\]{]|\"?\\d{9}))");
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
            return ZIP_MAGIC.equals(magic(in)) ? entries(file) : List.of(new TextSource(file, null, false));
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
                throw new ToolException(file + ": " + ForeignFormat.WORKBOOK.explain(file, false));
            }
            final List<TextSource> texts = zip.stream().map(ZipEntry::getName)
                .filter((name) -> !NO_DATA.matcher(name).matches())
                .map((name) -> new TextSource(file, name, false)).toList();
            if (texts.isEmpty())
            {
                throw new ToolException(file + ": the archive has no data file");
            }
            return texts;
        }
    }

    /** Returns this text with {@link #isJson} set from its content, or rejects a {@link ForeignFormat}. */
    TextSource identify()
    {
        try (InputStream bytes = openBytes(); BufferedReader text = open())
        {
            final ForeignFormat foreign =
                ForeignFormat.of(new String(bytes.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1));
            if (null != foreign)
            {
                final String unpacked = names().get(0).replaceFirst("(?<=.)\\.gz$", "");
                final boolean isPacked = null != entry || !unpacked.equals(names().get(0));
                throw new ToolException(name() + ": " + foreign.explain(file.resolveSibling(unpacked), isPacked));
            }
            final char[] head = new char[HEAD_BYTES];
            final int length = Math.max(0, text.read(head));
            return new TextSource(file, entry, JSON_START.matcher(new String(head, 0, length)).lookingAt());
        }
        catch (final IOException ex)
        {
            throw unreadable(name(), ex);
        }
    }

    static ToolException unreadable(final String name, final IOException cause)
    {
        return new ToolException(name + ": is damaged or cannot be read: " + cause, cause);
    }

    ToolException failure(final long line, final String cause)
    {
        return new ToolException(name() + ", " + place(line) + ": " + cause);
    }

    /** A JSON text is often one line, so its rows are counted instead. */
    String place(final long line)
    {
        return (isJson ? "row " : "line ") + Math.max(1, line);
    }

    /** The name for messages. */
    String name()
    {
        return null == entry ? file.toString() : file + " (" + entry + ")";
    }

    /** The name of the entry, if any, and of the file, without their directories. */
    List<String> names()
    {
        final String fileName = file.getFileName().toString();
        return null == entry ? List.of(fileName) : List.of(entry.substring(entry.lastIndexOf('/') + 1), fileName);
    }

    /** Opens the text after its byte-order mark. */
    BufferedReader open() throws IOException
    {
        final InputStream in = openBytes();
        try
        {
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
            in.close();
            throw ex;
        }
    }

    private InputStream openBytes() throws IOException
    {
        final InputStream raw = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        try
        {
            final InputStream unzipped = null == entry ? raw : seekEntry(raw);
            return GZIP_MAGIC.equals(magic(unzipped)) ?
                new BufferedInputStream(new GZIPInputStream(unzipped, BUFFER_BYTES)) : unzipped;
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
