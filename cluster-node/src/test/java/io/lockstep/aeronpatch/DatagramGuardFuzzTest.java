package io.lockstep.aeronpatch;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.settings.testing.Fuzzer;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Aeron's own decoders read each datagram that the guard passes, and must stay inside its frames. The requests are
 * found in Aeron's jars, so that a new one fails this test until the guard knows it.
 */
class DatagramGuardFuzzTest
{
    private static final int INPUTS = 60_000;
    private static final int MESSAGE_HEADER_LENGTH = 8;

    @Test
    void shouldPassOnlyClusterRequestsThatDecodeInsideTheirFrames() throws Exception
    {
        final Map<Integer, Class<?>> requests = decoders(
            AeronCluster.class, "io/aeron/cluster/codecs/(\\w+(Request|Query|Position)|ChallengeResponse)Decoder");
        fuzz(AeronCluster.Configuration.ingressStreamId(), requests);
        fuzz(ConsensusModule.Configuration.consensusStreamId(), requests);
    }

    @Test
    void shouldPassOnlyArchiveRequestsThatDecodeInsideTheirFrames() throws Exception
    {
        fuzz(AeronArchive.Configuration.controlStreamId(),
            decoders(AeronArchive.class, "io/aeron/archive/codecs/(\\w+Request2?|ChallengeResponse)Decoder"));
    }

    private static void fuzz(final int streamId, final Map<Integer, Class<?>> requests) throws Exception
    {
        final List<byte[]> samples = new ArrayList<>();
        final List<byte[]> valid = new ArrayList<>();
        for (final Class<?> decoder : requests.values())
        {
            final int blockLength = decoder.getField("BLOCK_LENGTH").getInt(null);
            final long fields = variableFields(decoder);
            valid.add(datagram(decoder, blockLength, fields));
            // Every field is omitted, and the message ends where the next frame begins.
            samples.add(datagram(decoder, 96 - MESSAGE_HEADER_LENGTH, 0));
        }
        valid.forEach((it) -> assertTrue(DatagramLengthFilter.isSound(streamId, new UnsafeBuffer(it), it.length)));
        samples.addAll(valid);

        final AtomicInteger passed = new AtomicInteger();
        final UnsafeBuffer buffer = new UnsafeBuffer();
        new Fuzzer("DatagramLengthFilter, stream " + streamId).samples(samples).maxInputBytes(1_408).maxAllocation(0, 0)
            .tokens("\0\0\0\0", " \0\0\0", "@\0\0\0", "`\0\0\0", "\0\0\0@", "\0".repeat(32))
            .run(INPUTS, (input) ->
            {
                buffer.wrap(input);
                return DatagramLengthFilter.isSound(streamId, buffer, input.length);
            }, (input, isSound) ->
            {
                if (isSound)
                {
                    passed.incrementAndGet();
                    readAsAeron(input, requests);
                }
            });
        assertTrue(passed.get() > INPUTS / 50, passed + " datagrams passed");
    }

    private static void readAsAeron(final byte[] datagram, final Map<Integer, Class<?>> requests) throws Exception
    {
        final UnsafeBuffer term = new UnsafeBuffer(Arrays.copyOf(datagram, align(datagram.length)));
        final boolean isHeartbeat = HEADER_LENGTH == datagram.length && 0 == term.getInt(0);
        assertTrue(datagram.length >= HEADER_LENGTH);
        for (int frame = 0; frame < datagram.length && !isHeartbeat; frame += align(term.getInt(frame)))
        {
            final int frameLength = term.getInt(frame);
            assertTrue(frameLength >= HEADER_LENGTH && frameLength <= 1 << 30, "frame length " + frameLength);
            if (!FrameDescriptor.isPaddingFrame(term, frame))
            {
                assertTrue(frame + frameLength <= datagram.length, "the frame at " + frame + " is cut off");
                if (0 != (FrameDescriptor.frameFlags(term, frame) & FrameDescriptor.BEGIN_FRAG_FLAG))
                {
                    decode(new UnsafeBuffer(term, frame + HEADER_LENGTH, align(frameLength) - HEADER_LENGTH), requests);
                }
            }
        }
    }

    private static void decode(final UnsafeBuffer message, final Map<Integer, Class<?>> requests) throws Exception
    {
        final Class<?> type = requests.get(message.getShort(2) & 0xFFFF);
        if (null != type && variableFields(type) > 0)
        {
            final Object decoder = type.getConstructor().newInstance();
            type.getMethod("wrap", DirectBuffer.class, int.class, int.class, int.class).invoke(
                decoder, message, MESSAGE_HEADER_LENGTH, message.getShort(0) & 0xFFFF, message.getShort(6) & 0xFFFF);
            final int length = (int)type.getMethod("sbeDecodedLength").invoke(decoder);
            assertTrue(length >= 0 && MESSAGE_HEADER_LENGTH + length <= message.capacity(), type + " reads " + length);
        }
    }

    /** The request twice, then the header of a padding frame. */
    private static byte[] datagram(final Class<?> decoder, final int blockLength, final long fields) throws Exception
    {
        final ByteBuffer bytes = ByteBuffer.allocate(1_408).order(ByteOrder.LITTLE_ENDIAN);
        for (int copy = 0; copy < 2; copy++)
        {
            final int frame = bytes.position();
            bytes.position(frame + HEADER_LENGTH).putShort((short)blockLength);
            for (final String name : List.of("TEMPLATE_ID", "SCHEMA_ID", "SCHEMA_VERSION"))
            {
                bytes.putShort((short)decoder.getField(name).getInt(null));
            }
            bytes.put(new byte[blockLength]);
            for (int field = 0; field < fields; field++)
            {
                bytes.putInt(3 + copy).put(new byte[3 + copy]);
            }
            bytes.putInt(frame, bytes.position() - frame)
                .put(frame + DataHeaderFlyweight.FLAGS_FIELD_OFFSET, FrameDescriptor.UNFRAGMENTED)
                .putShort(frame + DataHeaderFlyweight.TYPE_FIELD_OFFSET, (short)DataHeaderFlyweight.HDR_TYPE_DATA)
                .position(align(bytes.position()));
        }
        return Arrays.copyOf(bytes.putInt(bytes.position(), 4_096).array(), bytes.position() + HEADER_LENGTH);
    }

    private static long variableFields(final Class<?> decoder)
    {
        return Arrays.stream(decoder.getDeclaredMethods()).filter((it) -> it.getName().startsWith("skip")).count();
    }

    private static int align(final int length)
    {
        return BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
    }

    private static Map<Integer, Class<?>> decoders(final Class<?> inJar, final String pattern) throws Exception
    {
        final Map<Integer, Class<?>> byTemplateId = new TreeMap<>();
        try (ZipFile jar = new ZipFile(
            Path.of(inJar.getProtectionDomain().getCodeSource().getLocation().toURI()).toFile()))
        {
            for (final ZipEntry entry : jar.stream().filter((it) -> it.getName().matches(pattern + ".class")).toList())
            {
                final Class<?> decoder = Class.forName(entry.getName().replace(".class", "").replace('/', '.'));
                byTemplateId.put(decoder.getField("TEMPLATE_ID").getInt(null), decoder);
            }
        }
        assertTrue(byTemplateId.size() > 8, byTemplateId.toString());
        return byTemplateId;
    }
}
