package io.lockstep.sbe.proof;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.HexFormat;

import static io.lockstep.sbe.SbeManual.vector;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The expected values were computed with OpenSSL's SipHash and Python's HMAC. */
class ProofVectorTest
{
    private static final HexFormat HEX = HexFormat.of();

    @ParameterizedTest
    @CsvSource({
        "16, db9bc2577fcc2a3f",
        "17, 9447be2cf5e99a69",
        "23, c8ce5ccd8c030ca8",
        "24, 94af49f6c650adb8",
        "63, 724506eb4c328a95",
        "300, 397811b60d710b4b"})
    void shouldBeSipHash24(final int length, final String expected)
    {
        final UnsafeBuffer input = new UnsafeBuffer(new byte[length]);
        for (int i = 0; i < length; i++)
        {
            input.putByte(i, (byte)i);
        }

        final long tag = new SessionKey(input.byteArray()).tag(
            input.getLong(0, ByteOrder.LITTLE_ENDIAN), input.getLong(8, ByteOrder.LITTLE_ENDIAN), input, 16,
            length - 16);

        assertEquals(expected, HEX.toHexDigits(Long.reverseBytes(tag)));
    }

    @Test
    void shouldMatchTheVectorOfTheManual() throws IOException
    {
        final byte[] secret = vector("secret");
        final byte[] challenge = vector("challenge");
        final byte[] response = ProofLogon.response(secret, challenge, vector("nonce"));
        assertArrayEquals(vector("response"), response);
        assertTrue(ProofLogon.isAccepted(secret, challenge, response));
        assertArrayEquals(vector("session key"), ProofLogon.sessionKey(secret, challenge, response));

        final DirectBuffer message = new UnsafeBuffer(vector("message"));
        final byte[] command = vector("command");
        final ProofEnvelope envelope = new ProofEnvelope();
        assertTrue(envelope.wrap(message, 0, message.capacity()));
        assertEquals(ProofEnvelope.LENGTH + command.length, message.capacity());
        assertEquals(1, envelope.counter());
        assertEquals(
            new SessionKey(vector("session key")).tag(5, 1, new UnsafeBuffer(command), 0, command.length),
            envelope.tag());
    }
}
