package io.lockstep.aeronpatch;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.AuthConnectRequestEncoder;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ChallengeResponseEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteOrder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A request passes only if it contains the bytes that it declares, at any position in a datagram. */
class DatagramLengthFilterTest
{
    private static final int INGRESS = AeronCluster.Configuration.ingressStreamId();
    private static final int ARCHIVE = AeronArchive.Configuration.controlStreamId();
    private static final int BODY = DataHeaderFlyweight.HEADER_LENGTH;
    private static final byte WHOLE = (byte)DataHeaderFlyweight.BEGIN_AND_END_FLAGS;
    private static final byte[] SECRET = {1, 2, 3};

    private final UnsafeBuffer datagram = new UnsafeBuffer(new byte[1024]);

    private int frame(final int offset, final int bodyLength, final byte flags)
    {
        datagram.putInt(offset, BODY + bodyLength, ByteOrder.LITTLE_ENDIAN);
        datagram.putByte(offset + DataHeaderFlyweight.FLAGS_FIELD_OFFSET, flags);
        datagram.putByte(offset + DataHeaderFlyweight.TYPE_FIELD_OFFSET, (byte)DataHeaderFlyweight.HDR_TYPE_DATA);
        return offset + BODY + bodyLength;
    }

    private int connectRequest(final int offset)
    {
        datagram.setMemory(offset, datagram.capacity() - offset, (byte)0);
        return new SessionConnectRequestEncoder().wrapAndApplyHeader(datagram, offset, new MessageHeaderEncoder())
            .responseChannel("aeron:udp").putEncodedCredentials(SECRET, 0, SECRET.length).clientInfo("test")
            .limit() - offset;
    }

    private int challengeResponse()
    {
        datagram.setMemory(0, datagram.capacity(), (byte)0);
        return new ChallengeResponseEncoder().wrapAndApplyHeader(datagram, BODY, new MessageHeaderEncoder())
            .putEncodedCredentials(SECRET, 0, SECRET.length).limit() - BODY;
    }

    private int archiveRequest()
    {
        datagram.setMemory(0, datagram.capacity(), (byte)0);
        return new AuthConnectRequestEncoder()
            .wrapAndApplyHeader(datagram, BODY, new io.aeron.archive.codecs.MessageHeaderEncoder())
            .responseChannel("aeron:udp").putEncodedCredentials(SECRET, 0, SECRET.length).clientInfo("test")
            .limit() - BODY;
    }

    /** Every shorter message is refused, and every one with a part of a length behind it. */
    private void assertOnlyWhole(final int streamId, final int length)
    {
        for (int other = 1; other < length + Integer.BYTES; other++)
        {
            final int end = frame(0, other, WHOLE);
            assertEquals(other == length, DatagramLengthFilter.isSound(streamId, datagram, end), "length " + other);
        }
        assertFalse(DatagramLengthFilter.isSound(
            streamId, datagram, frame(0, length, (byte)DataHeaderFlyweight.BEGIN_FLAG)), "first part of a message");
    }

    @Test
    void shouldPassRequestsThatAreAsLongAsTheySay()
    {
        assertOnlyWhole(INGRESS, connectRequest(BODY));
        assertOnlyWhole(INGRESS, challengeResponse());
        assertOnlyWhole(ARCHIVE, archiveRequest());
    }

    @Test
    void shouldLookAtEveryMessageOfADatagram()
    {
        final int commandLength = 56;
        new SessionMessageHeaderEncoder().wrapAndApplyHeader(datagram, BODY, new MessageHeaderEncoder());
        assertTrue(DatagramLengthFilter.isSound(INGRESS, datagram, frame(0, commandLength, WHOLE)), "a command alone");
        final int second = 96;
        final int length = connectRequest(second + BODY);
        assertTrue(DatagramLengthFilter.isSound(INGRESS, datagram, frame(second, length, WHOLE)));
        assertFalse(DatagramLengthFilter.isSound(INGRESS, datagram, frame(second, length - 1, WHOLE)));
        assertTrue(DatagramLengthFilter.isSound(7, datagram, frame(second, length - 1, WHOLE)), "another stream");
    }

    @ParameterizedTest
    @CsvSource({
        "96, DATA, 64, false", "64, DATA, 64, true", "65, DATA, 64, false", "2147483647, DATA, 64, false",
        "-64, DATA, 64, false", "31, DATA, 64, false", "0, DATA, 64, false", "64, DATA, 72, false",
        "96, DATA, 32, false", "32, DATA, 31, false", "96, PAD, 32, true", "96, PAD, 64, true", "32, PAD, 32, true",
        "2147483647, PAD, 32, false", "-64, PAD, 32, false"})
    void shouldCheckTheLengthOfEveryFrameOfEveryStream(
        final int claimed, final String type, final int sent, final boolean isSound)
    {
        for (final int streamId : new int[]{INGRESS, ARCHIVE, 7})
        {
            for (final int offset : new int[]{0, 64})
            {
                datagram.setMemory(0, datagram.capacity(), (byte)0);
                frame(0, 32, (byte)0);
                frame(offset, claimed - BODY, (byte)0);
                datagram.putByte(offset + DataHeaderFlyweight.TYPE_FIELD_OFFSET, (byte)("PAD".equals(type) ? 0 : 1));
                assertEquals(
                    isSound, DatagramLengthFilter.isSound(streamId, datagram, offset + sent),
                    streamId + " at " + offset);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, 65504, true", "0, 65536, false", "0, 16777216, false", "786432, 262144, true", "786400, 262144, false",
        "524288, 524288, false", "130023424, 4194304, true", "117440512, 16777216, false"})
    void shouldPassOnlyThePaddingThatARequestCanCause(final int termOffset, final int length, final boolean isSound)
    {
        frame(0, length - BODY, WHOLE);
        datagram.putByte(DataHeaderFlyweight.TYPE_FIELD_OFFSET, (byte)DataHeaderFlyweight.HDR_TYPE_PAD);
        datagram.putInt(DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, termOffset, ByteOrder.LITTLE_ENDIAN);

        assertEquals(isSound, DatagramLengthFilter.isSound(INGRESS, datagram, BODY));
        assertEquals(isSound, DatagramLengthFilter.isSound(ARCHIVE, datagram, BODY));
        assertTrue(DatagramLengthFilter.isSound(7, datagram, BODY), "a recording may have any padding");
    }

    @Test
    void shouldPassAHeartbeat()
    {
        frame(0, -BODY, WHOLE);
        assertTrue(DatagramLengthFilter.isSound(INGRESS, datagram, BODY));
    }

    @Test
    void shouldDropAnEmptyRequestButNotEmptyPadding()
    {
        assertFalse(DatagramLengthFilter.isSound(INGRESS, datagram, frame(0, 0, WHOLE)));
        datagram.putByte(DataHeaderFlyweight.TYPE_FIELD_OFFSET, (byte)DataHeaderFlyweight.HDR_TYPE_PAD);
        assertTrue(DatagramLengthFilter.isSound(INGRESS, datagram, BODY));
    }

    @Test
    void shouldDropARequestWhoseOmittedLengthWouldBeReadFromTheNextFrame()
    {
        challengeResponse();
        final int blockLength = 24;
        datagram.putShort(BODY, (short)blockLength, ByteOrder.LITTLE_ENDIAN);
        final int next = frame(0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength, WHOLE);
        datagram.putInt(next, 1 << 30, ByteOrder.LITTLE_ENDIAN);
        assertFalse(DatagramLengthFilter.isSound(INGRESS, datagram, next + BODY));
    }

    /** What the guard is for: Aeron takes memory for every byte that a request claims. */
    @Test
    void shouldRefuseWhatEndsAeron() throws ReflectiveOperationException
    {
        final int length = challengeResponse();
        final int claim = BODY + length - SECRET.length - Integer.BYTES;
        assertEquals(SECRET.length, datagram.getInt(claim, ByteOrder.LITTLE_ENDIAN));
        datagram.putInt(claim, Integer.MAX_VALUE, ByteOrder.LITTLE_ENDIAN);
        assertFalse(DatagramLengthFilter.isSound(INGRESS, datagram, frame(0, length, WHOLE)));

        final Class<?> aeron = Class.forName("io.aeron.cluster.IngressAdapter");
        final Constructor<?> constructor = aeron.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        final Object adapter = constructor.newInstance(1, null);
        final Method method = aeron.getMethod("onMessage", DirectBuffer.class, int.class, int.class, Header.class);
        method.setAccessible(true);
        assertInstanceOf(OutOfMemoryError.class, assertThrows(
            InvocationTargetException.class, () -> method.invoke(adapter, datagram, BODY, length, null)).getCause());
    }
}
