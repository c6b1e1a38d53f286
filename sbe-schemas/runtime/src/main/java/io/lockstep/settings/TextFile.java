package io.lockstep.settings;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A text file as editors save it: UTF-8 or UTF-16, with or without a byte-order mark, with any line endings.
 * <p>
 * Bytes in another encoding are tolerated in comments. Each is decoded to an unpaired surrogate, which no valid text
 * contains, and {@link #require} then rejects non-ASCII content lines. Immutable.
 */
public final class TextFile
{
    private static final int MAX_LENGTH = 64 * 1024 * 1024;
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");
    private static final Pattern MARK_AT_LINE_START = Pattern.compile("(?<![^\r\n])\uFEFF");
    private static final char FOREIGN_BYTE = 0xDC00;

    private final String name;
    private final Charset charset;
    private final List<String> lines;
    private final int firstForeignLine;

    /**
     * A line that is not a comment.
     *
     * @param number in the file, from 1.
     * @param text without surrounding whitespace.
     */
    public record Line(int number, String text)
    {
    }

    private TextFile(final String name, final Charset charset, final String text)
    {
        this.name = name;
        this.charset = charset;
        lines = List.of(LINE_END.split(MARK_AT_LINE_START.matcher(text).replaceAll(""), -1));
        int foreign = 0;
        while (foreign < lines.size() && lines.get(foreign).codePoints().noneMatch(TextFile::isForeignByte))
        {
            foreign++;
        }
        firstForeignLine = foreign == lines.size() ? 0 : foreign + 1;
    }

    /**
     * Reads a file of at most 64 MiB.
     *
     * @throws SettingsException when it is larger, or is not text.
     */
    public static TextFile read(final Path file) throws IOException
    {
        try (InputStream input = Files.newInputStream(file))
        {
            final byte[] bytes = input.readNBytes(MAX_LENGTH + 1);
            if (bytes.length > MAX_LENGTH)
            {
                throw new SettingsException(file + ": exceeds the limit of 64 MiB for configuration and key files");
            }
            return decode(file.toString(), bytes);
        }
    }

    /**
     * Decodes a file's bytes. The name is used in error messages.
     *
     * @throws SettingsException when the bytes are not text.
     */
    public static TextFile decode(final String name, final byte[] bytes)
    {
        final int first = bytes.length > 0 ? bytes[0] & 0xFF : -1;
        final int second = bytes.length > 1 ? bytes[1] & 0xFF : -1;
        // Without a byte-order mark, UTF-16 is detected by the zero byte of the first character, which is ASCII here.
        final Charset charset =
            0xFF == first && 0xFE == second || first > 0 && 0 == second ? StandardCharsets.UTF_16LE :
            0xFE == first && 0xFF == second || 0 == first && second > 0 ? StandardCharsets.UTF_16BE :
            StandardCharsets.UTF_8;
        final String text = StandardCharsets.UTF_8 == charset ? decodeUtf8(bytes) : decodeUtf16(name, bytes, charset);
        if (text.indexOf('\0') >= 0)
        {
            throw new SettingsException(name + ": is not text: it contains zero bytes. Save it as UTF-8");
        }
        return new TextFile(name, charset, text);
    }

    private static String decodeUtf16(final String name, final byte[] bytes, final Charset charset)
    {
        try
        {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        }
        catch (final CharacterCodingException ex)
        {
            throw new SettingsException(name + ": is not valid UTF-16. Save it as UTF-8");
        }
    }

    private static String decodeUtf8(final byte[] bytes)
    {
        final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        final ByteBuffer input = ByteBuffer.wrap(bytes);
        final CharBuffer output = CharBuffer.allocate(bytes.length);
        CoderResult result = decoder.decode(input, output, true);
        while (result.isError())
        {
            for (int i = 0; i < result.length(); i++)
            {
                output.put((char)(FOREIGN_BYTE | input.get() & 0xFF));
            }
            result = decoder.decode(input, output, true);
        }
        return output.flip().toString();
    }

    /** A code point in this range is an unpaired surrogate that stands for an undecodable byte. */
    private static boolean isForeignByte(final int codePoint)
    {
        return FOREIGN_BYTE == (codePoint & ~0xFF);
    }

    public String name()
    {
        return name;
    }

    /** Returns the file's encoding, which appended lines must use. */
    public Charset charset()
    {
        return charset;
    }

    /** Returns the whole text, with line feeds as its line endings. */
    public String text()
    {
        return String.join("\n", lines);
    }

    /** Returns all lines, without their line endings. */
    List<String> lines()
    {
        return lines;
    }

    /**
     * Returns the lines that are neither empty nor begin with {@code #}.
     *
     * @throws SettingsException when the encoding of such a line is unknown.
     */
    public List<Line> content()
    {
        final List<Line> content = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++)
        {
            final String line = lines.get(i).strip();
            if (!line.isEmpty() && !line.startsWith("#"))
            {
                require(i + 1, line);
                content.add(new Line(i + 1, line));
            }
        }
        return content;
    }

    /** Rejects non-ASCII text in a file that is not valid UTF-8, because its encoding cannot be known. */
    void require(final int number, final String text)
    {
        if (firstForeignLine > 0 && text.chars().anyMatch((character) -> character > 0x7F))
        {
            throw new SettingsException(place(number) + ": is not UTF-8. Save the file as UTF-8" +
                (number == firstForeignLine ? "" : " (line " + firstForeignLine + " is in another encoding)"));
        }
    }

    /** Returns the file name and line number for an error message. */
    public String place(final int number)
    {
        return name + ", line " + number;
    }
}
