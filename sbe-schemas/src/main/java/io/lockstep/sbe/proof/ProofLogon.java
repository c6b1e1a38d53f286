package io.lockstep.sbe.proof;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * The logon of a session with proof of sender. The leader offers it with a marker at the start of its challenge, and a
 * client accepts with a longer response. Every response covers the whole challenge, so a logon fails if somebody
 * removes the marker.
 * <p>
 * The principal's secret is the HMAC's input here, not its key. A client answers any plain challenge with
 * HMAC(secret, challenge), so a forged challenge would reveal a session key of that form.
 */
public final class ProofLogon
{
    /** The feature level from which the leader offers the proof. */
    public static final int FEATURE_LEVEL = 7;
    /** The length in bytes of the client's nonce, which begins its response. */
    public static final int NONCE_LENGTH = 16;

    private static final String ALGORITHM = "HmacSHA256";
    private static final int RESPONSE_LENGTH = NONCE_LENGTH + 32;
    private static final byte[] MARKER = "LSPROOF1".getBytes(StandardCharsets.US_ASCII);

    private ProofLogon()
    {
    }

    /** Turns a random challenge into an offer. */
    public static void markAsOffer(final byte[] challenge)
    {
        System.arraycopy(MARKER, 0, challenge, 0, MARKER.length);
    }

    public static boolean isOffer(final byte[] challenge)
    {
        return challenge.length > MARKER.length && Arrays.equals(challenge, 0, MARKER.length, MARKER, 0, MARKER.length);
    }

    /** Returns the response that accepts an offer. */
    public static byte[] response(final byte[] secret, final byte[] challenge, final byte[] nonce)
    {
        final byte[] response = Arrays.copyOf(nonce, RESPONSE_LENGTH);
        final byte[] mac = derive("lockstep logon", secret, challenge, response);
        System.arraycopy(mac, 0, response, NONCE_LENGTH, mac.length);
        return response;
    }

    /** Whether the challenge is an offer, and the holder of the secret has accepted it with this response. */
    public static boolean isAccepted(final byte[] secret, final byte[] challenge, final byte[] response)
    {
        return isOffer(challenge) && RESPONSE_LENGTH == response.length &&
            MessageDigest.isEqual(response(secret, challenge, response), response);
    }

    /** Returns the bytes of the {@link SessionKey}. The secret cannot be computed from them. */
    public static byte[] sessionKey(final byte[] secret, final byte[] challenge, final byte[] response)
    {
        return Arrays.copyOf(derive("lockstep session key", secret, challenge, response), SessionKey.LENGTH);
    }

    private static byte[] derive(final String label, final byte[] secret, final byte[] challenge, final byte[] response)
    {
        try
        {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(label.getBytes(StandardCharsets.US_ASCII), ALGORITHM));
            mac.update(secret);
            mac.update(challenge);
            mac.update(response, 0, NONCE_LENGTH);
            return mac.doFinal();
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("the JVM does not support " + ALGORITHM, ex);
        }
    }

    /**
     * The secret of a principal that a gateway has issued. That gateway and the nodes derive it from the gateway's own
     * secret, so neither the log nor an event holds it. A rotation changes the time.
     */
    public static byte[] issuedSecret(final byte[] issuerSecret, final String principalId, final long issuedTimeNs)
    {
        return derive("lockstep issued principal", issuerSecret, principalId.getBytes(StandardCharsets.US_ASCII),
            ByteBuffer.allocate(NONCE_LENGTH).putLong(issuedTimeNs).array());
    }
}
