package io.lockstep.sbe.batch;

import io.lockstep.sbe.SbeManual;
import io.lockstep.sbe.client.CommandBatchDecoder;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.client.ReplyBatchDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import static io.lockstep.sbe.batch.BatchFormat.MAX_LENGTH;
import static io.lockstep.sbe.batch.BatchFormat.MAX_MESSAGES;
import static io.lockstep.sbe.batch.BatchFormat.MAX_MESSAGE_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BatchCodecTest
{
    private static final HexFormat HEX = HexFormat.of();
    private static final int BATCHES = Integer.getInteger("lockstep.batches", 1_500);

    private final long seed = Long.getLong("lockstep.seed", 1);
    private final Random random = new Random(seed);
    private final BatchWriter writer = new BatchWriter(CommandBatchEncoder.TEMPLATE_ID);
    private final BatchReader reader = new BatchReader();

    @ParameterizedTest
    @CsvSource({"NONE, plain", "XOR, packed"})
    void shouldWriteAndReadTheManualsVector(final Packing packing, final String label) throws IOException
    {
        final String vector = HEX.formatHex(SbeManual.vector(label));
        final List<String> messages = List.of("08004d00010000000700000000000000", "08004d00010000000800000000000000");
        writer.begin(packing, MAX_LENGTH);
        messages.forEach((message) -> assertTrue(add(HEX.parseHex(message))));

        assertEquals(vector, HEX.formatHex(written()));
        assertEquals(messages, read(HEX.parseHex(vector)));
        assertEquals(packing, reader.packing());
    }

    @Test
    void shouldAgreeWithTheGeneratedCodecs()
    {
        final List<byte[]> messages = List.of(new byte[]{1, 2, 3}, new byte[]{4});
        messages.forEach(this::add);
        assertEquals(HEX.formatHex(generated(Packing.NONE, messages)), HEX.formatHex(written()));

        final BatchWriter replies = new BatchWriter(ReplyBatchDecoder.TEMPLATE_ID);
        messages.forEach((message) -> replies.add(new UnsafeBuffer(message), 0, message.length));
        final List<Integer> lengths = new ArrayList<>();
        new ReplyBatchDecoder().wrapAndApplyHeader(replies.buffer(), 0, new MessageHeaderDecoder()).replies()
            .forEach((reply) -> lengths.add(reply.skipReply()));
        assertEquals(List.of(3, 1), lengths);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "XOR"})
    void shouldGiveBackWhatFitsAndSendOneMessageBare(final Packing packing)
    {
        for (int i = 0; i < BATCHES; i++)
        {
            final int maxLength = random.nextBoolean() ? MAX_LENGTH : 30 + random.nextInt(MAX_LENGTH);
            final List<String> added = fill(packing, maxLength);
            assertTrue(writer.length() <= Math.min(maxLength, MAX_LENGTH) || 1 == added.size(), "seed " + seed);
            assertEquals(added, 1 == added.size() ? List.of(HEX.formatHex(written())) : read(written()),
                "seed " + seed);
        }
    }

    /** Whatever it has read before, the reader must agree with a naive one, and stay within the message. */
    @ParameterizedTest
    @EnumSource(names = {"NONE", "XOR"})
    void shouldJudgeDamagedBatchesAsTheManualDoes(final Packing packing)
    {
        int validCount = 0;
        for (int i = 0; i < BATCHES; i++)
        {
            fill(packing, 0 == i % 10 ? MAX_LENGTH : 600);
            final byte[] whole = written();
            for (int j = 0; j < 20 && writer.count() > 1; j++)
            {
                final byte[] damaged = Arrays.copyOf(
                    whole, 0 == j % 5 ? Math.max(0, whole.length + 4 - random.nextInt(30)) : whole.length);
                for (int k = random.nextInt(3); k > 0 && damaged.length > 0; k--)
                {
                    final int at = random.nextInt(random.nextBoolean() ? damaged.length : Math.min(30, damaged.length));
                    damaged[at] = (byte)(random.nextBoolean() ? random.nextInt() : damaged[at] + 1 - random.nextInt(3));
                }
                final List<String> expected = readNaively(damaged);
                assertEquals(expected, read(damaged), () -> "seed " + seed + ": " + HEX.formatHex(damaged));
                validCount += null == expected ? 0 : 1;
            }
        }
        assertTrue(validCount > BATCHES && validCount < 15 * BATCHES, validCount + " were valid; seed " + seed);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, 128, 1, true", "NONE, 129, 1, false", "NONE, 1, 0, false", "NONE, 1, 2048, true", "NONE, 1, 2049, false",
        "NONE, 79, 99, true", "NONE, 42, 188, false",
        "XOR, 128, 256, true", "XOR, 128, 257, false", "XOR, 16, 2048, true", "XOR, 17, 2033, false",
        "XOR, 1, 2049, false", "XOR, 1, 0, false"})
    void shouldAcceptABatchUpToEachLimit(
        final Packing packing, final int count, final int length, final boolean isValid)
    {
        final byte[] entry = new byte[Packing.NONE == packing ? length : 3 + (length + 15) / 16];
        if (Packing.XOR == packing)
        {
            new UnsafeBuffer(entry).putShort(0, (short)length, ByteOrder.LITTLE_ENDIAN);
        }
        final List<String> messages = read(generated(packing, Collections.nCopies(count, entry)));

        assertEquals(isValid ? Collections.nCopies(count, "00".repeat(length)) : null, messages);
    }

    @Test
    void shouldSkipTheRestOfALongerBlock()
    {
        assertEquals(List.of("2a"), read(HEX.parseHex("0b007800010000000000000000000000" + "00ffff0000010001002a")));
        assertNull(read(HEX.parseHex("0800780001000000" + "0000000000000000" + "0000010001002a")));
    }

    /** Adds messages until three in a row do not fit. They resemble earlier ones, as real ones do. */
    private List<String> fill(final Packing packing, final int maxLength)
    {
        writer.begin(packing, maxLength);
        final List<byte[]> added = new ArrayList<>();
        final int longest = new int[]{9, 40, 250, MAX_MESSAGE_LENGTH + 1}[random.nextInt(4)];
        final int changes = random.nextInt(12);
        for (int misses = 0; misses < 3;)
        {
            final boolean isNew = added.isEmpty() || 0 == random.nextInt(6);
            final byte[] message = isNew ? new byte[random.nextBoolean() ? longest - 1 : 1 + random.nextInt(longest)] :
                added.get(random.nextInt(added.size())).clone();
            if (isNew && changes > 8)
            {
                random.nextBytes(message);
            }
            IntStream.range(0, changes).forEach((i) -> message[random.nextInt(message.length)] ^= (byte)(1 << i));
            misses = add(message) && added.add(message) ? 0 : misses + 1;
        }
        assertEquals(added.size(), writer.count());
        return added.stream().map(HEX::formatHex).toList();
    }

    private boolean add(final byte[] message)
    {
        return writer.add(new UnsafeBuffer(message), 0, message.length);
    }

    private byte[] written()
    {
        return bytes(writer.buffer(), 0, writer.length());
    }

    private static byte[] bytes(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    private static byte[] generated(final Packing packing, final List<byte[]> entries)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final CommandBatchEncoder batch =
            new CommandBatchEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).packing(packing);
        final CommandBatchEncoder.CommandsEncoder group = batch.commandsCount(entries.size());
        entries.forEach((entry) -> group.next().putCommand(entry, 0, entry.length));
        return bytes(buffer, 0, batch.limit());
    }

    /** Returns null for a malformed batch. The buffer ends with the batch, so a read beyond it throws. */
    private List<String> read(final byte[] batch)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[3 + batch.length]);
        buffer.putBytes(3, batch);
        if (!reader.wrap(buffer, 3, batch.length))
        {
            assertEquals(0, reader.count());
            return null;
        }
        return IntStream.range(0, reader.count())
            .mapToObj((i) -> HEX.formatHex(bytes(reader.buffer(), reader.offset(i), reader.length(i)))).toList();
    }

    private static List<String> readNaively(final byte[] batch)
    {
        try
        {
            final ByteBuffer in = ByteBuffer.wrap(batch).order(ByteOrder.LITTLE_ENDIAN);
            final int blockLength = in.getChar();
            in.getInt();
            require(0 == in.getChar() && blockLength >= CommandBatchDecoder.BLOCK_LENGTH && batch.length <= MAX_LENGTH);
            final int packing = take(in, blockLength)[Long.BYTES];
            require(0 == in.getChar() && (0 == packing || 1 == packing));
            final List<String> messages = new ArrayList<>();
            final List<byte[]> padded = new ArrayList<>();
            for (int i = in.getChar(); i > 0; i--)
            {
                final byte[] entry = take(in, in.getChar());
                final byte[] message = 0 == packing ? entry : unpackNaively(entry, messages, padded);
                require(message.length >= 1 && message.length <= MAX_MESSAGE_LENGTH);
                messages.add(HEX.formatHex(message));
            }
            require(!in.hasRemaining() && messages.size() <= MAX_MESSAGES &&
                padded.stream().mapToInt((message) -> message.length).sum() <= BatchFormat.MAX_UNPACKED_LENGTH);
            return messages;
        }
        catch (final BufferUnderflowException ex)
        {
            return null;
        }
    }

    private static byte[] unpackNaively(final byte[] entry, final List<String> messages, final List<byte[]> padded)
    {
        final ByteBuffer in = ByteBuffer.wrap(entry).order(ByteOrder.LITTLE_ENDIAN);
        final int length = in.getChar();
        final int index = padded.size() - (in.get() & 0xFF);
        require(index >= 0 && (index == padded.size() || messages.get(index).length() == 2 * length));
        final ByteBuffer reference = ByteBuffer.wrap(index == padded.size() ? new byte[length + 16] : padded.get(index))
            .order(ByteOrder.LITTLE_ENDIAN);
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        while (out.size() < length)
        {
            final int control = in.get() & 0xFF;
            for (final int size : new int[]{control % 16, control / 16})
            {
                require(size <= Long.BYTES);
                final ByteBuffer word = ByteBuffer.wrap(Arrays.copyOf(take(in, size), 8)).order(reference.order());
                out.writeBytes(word.putLong(0, Long.rotateRight(word.getLong(0), 1) ^ reference.getLong()).array());
            }
        }
        require(!in.hasRemaining());
        padded.add(out.toByteArray());
        return Arrays.copyOf(out.toByteArray(), length);
    }

    private static byte[] take(final ByteBuffer in, final int length)
    {
        final byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static void require(final boolean isValid)
    {
        if (!isValid)
        {
            throw new BufferUnderflowException();
        }
    }
}
