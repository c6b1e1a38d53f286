package io.lockstep.client;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import uk.co.real_logic.sbe.PrimitiveType;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Wire compatibility with released programs: every message keeps each field at its offset. New messages, trailing
 * fields and enum codes are allowed.
 */
class ReleasedSchemasTest
{
    private static final Path TODAY = Path.of("..", "..", "sbe-schemas", "src", "main", "resources");
    private static final int HEADER_LENGTH = 8;
    private static final int SEEDS = 50;

    static List<Path> releasedSchemas() throws IOException
    {
        try (Stream<Path> files = Files.walk(Path.of("src", "test", "resources", "released")))
        {
            return files
                .filter((file) -> file.toString().endsWith(".xml") && !file.endsWith("common-types.xml"))
                .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releasedSchemas")
    void shouldKeepEveryMessageFieldAndCode(final Path released) throws Exception
    {
        final Map<String, String> rules = SchemaLayout.read(released).rules();
        final Map<String, String> today = SchemaLayout.read(TODAY.resolve(released.getFileName())).rules();
        assertTrue(rules.size() > 100, "rules: " + rules.size());

        final List<String> breaks = new ArrayList<>();
        rules.forEach((name, rule) ->
        {
            if (!rule.equals(today.get(name)))
            {
                breaks.add(name + " was " + rule + "; it is " + today.getOrDefault(name, "gone"));
            }
        });
        assertEquals(List.of(), breaks);
    }

    @ParameterizedTest
    @MethodSource("releasedSchemas")
    void shouldReadWhatAReleasedProgramWrites(final Path released) throws Exception
    {
        final SchemaLayout schema = SchemaLayout.read(released);
        assertTrue(schema.messages().size() > 5, "messages: " + schema.messages().size());
        for (final SchemaLayout.Message message : schema.messages())
        {
            for (long seed = 0; seed < SEEDS; seed++)
            {
                final UnsafeBuffer buffer =
                    new UnsafeBuffer(new byte[HEADER_LENGTH + message.length()]);
                final Map<String, Object> written = write(schema, message, new SplittableRandom(seed), buffer);
                assertEquals(written, read(schema, message, buffer), message.name() + ", seed " + seed);
            }
        }
    }

    /** Everything here comes from the released XML, nothing from today's codecs. */
    private static Map<String, Object> write(
        final SchemaLayout schema,
        final SchemaLayout.Message message,
        final SplittableRandom random,
        final UnsafeBuffer buffer)
    {
        buffer.putShort(0, (short)message.blockLength(), ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(2, (short)message.templateId(), ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(4, (short)schema.schemaId(), ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(6, (short)schema.version(), ByteOrder.LITTLE_ENDIAN);
        for (final SchemaLayout.Group group : message.groups())
        {
            buffer.putShort(HEADER_LENGTH + group.offset(), (short)group.entryLength(), ByteOrder.LITTLE_ENDIAN);
            buffer.putShort(HEADER_LENGTH + group.offset() + 2, (short)1, ByteOrder.LITTLE_ENDIAN);
        }

        final Map<String, Object> written = new TreeMap<>();
        for (final SchemaLayout.Value value : message.values())
        {
            final int index = HEADER_LENGTH + value.offset();
            if (value.length() > 1)
            {
                final String text = Long.toString(random.nextLong(Long.MAX_VALUE), 36);
                buffer.putBytes(index, text.getBytes(StandardCharsets.US_ASCII));
                written.put(value.path(), text);
            }
            else if (!value.codes().isEmpty())
            {
                final List<Long> codes = List.copyOf(value.codes().keySet());
                final long code = codes.get(random.nextInt(codes.size()));
                writeNumber(buffer, index, value.type().size(), code);
                written.put(value.path(), value.codes().get(code));
            }
            else
            {
                written.put(value.path(), writeNumber(buffer, index, value.type().size(), random.nextLong()));
            }
        }
        return written;
    }

    /** The lowest bytes of a number, as they are: signed or not is for the reader to know. */
    private static Object writeNumber(final UnsafeBuffer buffer, final int index, final int size, final long bits)
    {
        for (int i = 0; i < size; i++)
        {
            buffer.putByte(index + i, (byte)(bits >>> (i * Byte.SIZE)));
        }
        return lowest(bits, size);
    }

    private static long lowest(final long bits, final int size)
    {
        return Long.BYTES == size ? bits : bits & ((1L << (size * Byte.SIZE)) - 1);
    }

    private static Map<String, Object> read(
        final SchemaLayout schema, final SchemaLayout.Message message, final DirectBuffer buffer) throws Exception
    {
        final Class<?> type = Class.forName(schema.packageName() + '.' + message.name() + "Decoder");
        final Object decoder = type.getConstructor().newInstance();
        type.getMethod("wrapAndApplyHeader", DirectBuffer.class, int.class, MessageHeaderDecoder.class)
            .invoke(decoder, buffer, 0, new MessageHeaderDecoder());
        final Map<String, Object> parts = new HashMap<>();
        final Map<String, Object> values = new TreeMap<>();
        for (final SchemaLayout.Value value : message.values())
        {
            final int dot = value.path().lastIndexOf('.');
            final Object owner = dot < 0 ? decoder : part(parts, decoder, value.path().substring(0, dot));
            final String name = value.path().substring(dot + 1);
            final Object read = value.length() > 1 && PrimitiveType.UINT8 == value.type() ?
                getBytesAsText(owner, name, value.length()) : get(owner, name);
            values.put(value.path(), read instanceof Number number ?
                (Object)lowest(number.longValue(), value.type().size()) : read.toString());
        }
        return values;
    }

    /** A composite, or the one entry of a group, which can be asked for only once. */
    private static Object part(final Map<String, Object> parts, final Object decoder, final String path)
        throws ReflectiveOperationException
    {
        Object part = parts.get(path);
        if (null == part)
        {
            final int dot = path.lastIndexOf('.');
            part = get(dot < 0 ? decoder : part(parts, decoder, path.substring(0, dot)), path.substring(dot + 1));
            if (part instanceof Iterator<?> entries)
            {
                part = entries.next();
            }
            parts.put(path, part);
        }
        return part;
    }

    private static String getBytesAsText(final Object owner, final String name, final int length)
        throws ReflectiveOperationException
    {
        final byte[] bytes = new byte[length];
        owner.getClass().getMethod("get" + Character.toUpperCase(name.charAt(0)) + name.substring(1),
            byte[].class, int.class, int.class).invoke(owner, bytes, 0, length);
        return new String(bytes, StandardCharsets.US_ASCII).trim();
    }

    private static Object get(final Object owner, final String name) throws ReflectiveOperationException
    {
        return owner.getClass().getMethod(name).invoke(owner);
    }
}
