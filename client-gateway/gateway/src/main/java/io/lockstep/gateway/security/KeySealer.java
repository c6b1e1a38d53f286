package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.proof.ProofLogon;

import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * Encrypts API keys with AES-256-GCM before they leave the gateway, and derives the values that all gateways must agree
 * on. The first sealing key seals, and all of them open. Thread-safe.
 * <pre>
 * | format 1 | sealing key id 4 | nonce 12 | ciphertext | tag 16 |
 * </pre>
 * The tag also covers the key's digest, account and permissions. So moving a secret to another key, or
 * giving a key more rights, requires a sealing key.
 */
public final class KeySealer
{
    public static final int MAX_SEALED_LENGTH = PutApiKeyEncoder.sealedKeyLength();

    private static final String HMAC = "HmacSHA256";
    private static final byte FORMAT = 1;
    /**
     * The format of a key with withdrawn permissions or a label. Release 0.6.0 would misread such a key, so the
     * different format stops it from opening the key.
     */
    private static final byte EXTENDED_FORMAT = 2;
    private static final int ID_OFFSET = 1;
    private static final int NONCE_OFFSET = ID_OFFSET + Integer.BYTES;
    private static final int NONCE_LENGTH = 12;
    private static final int HEADER_LENGTH = NONCE_OFFSET + NONCE_LENGTH;
    private static final int TAG_LENGTH = 16;

    private final SecureRandom random = new SecureRandom();
    private final List<SealingKey> keys = new ArrayList<>();
    private final byte[] principalSecret;

    /** The keys that are derived from one secret, each for one purpose. */
    private record SealingKey(int id, SecretKeySpec cipherKey, byte[] listenKeys, byte[] apiKeys)
    {
        static SealingKey of(final byte[] secret)
        {
            // Use the secret as the HMAC message, not as the key. It may be a principal's secret, which is the HMAC key
            // for answering arbitrary challenges.
            final byte[] root = hmac(ascii("lockstep sealing key"), secret);
            return new SealingKey(
                ByteBuffer.wrap(hmac(root, ascii("id"))).getInt(), new SecretKeySpec(hmac(root, ascii("seal")), "AES"),
                hmac(root, ascii("listen keys")), hmac(root, ascii("api keys")));
        }
    }

    /** @param secrets at least one. The last is that of the gateway's principal. */
    public KeySealer(final List<byte[]> secrets)
    {
        secrets.forEach((secret) -> keys.add(SealingKey.of(secret)));
        principalSecret = secrets.getLast();
    }

    /** The result may be longer than {@link #MAX_SEALED_LENGTH}, and the cluster cannot store it then. */
    public byte[] seal(final ApiKey key)
    {
        final byte[] plain = ApiKeyCodec.encode(key);
        final byte[] nonce = new byte[NONCE_LENGTH];
        random.nextBytes(nonce);
        final byte[] sealed = ByteBuffer.allocate(HEADER_LENGTH + plain.length + TAG_LENGTH)
            .put(0 == key.withdrawnBits() && null == key.label() ? FORMAT : EXTENDED_FORMAT)
            .putInt(keys.get(0).id()).put(nonce).array();
        try
        {
            final Cipher cipher = cipher(Cipher.ENCRYPT_MODE, keys.get(0), sealed);
            cipher.updateAAD(context(key.digest(), key.accountId(), key.permissionBits()));
            cipher.doFinal(plain, 0, plain.length, sealed, HEADER_LENGTH);
            return sealed;
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("AES-GCM is part of every JDK", ex);
        }
    }

    /** Whether the cluster can store the key. */
    public boolean fits(final ApiKey key)
    {
        return seal(key).length <= MAX_SEALED_LENGTH;
    }

    /** Decrypts a key. Returns null unless one of the sealing keys has sealed exactly this key. */
    public ApiKey open(final SealedKey key)
    {
        final SealingKey sealingKey = sealingKeyOf(key);
        if (null == sealingKey)
        {
            return null;
        }
        try
        {
            final Cipher cipher = cipher(Cipher.DECRYPT_MODE, sealingKey, key.sealed());
            cipher.updateAAD(context(key.digest(), key.accountId(), key.permissions()));
            return ApiKeyCodec.decode(
                cipher.doFinal(key.sealed(), HEADER_LENGTH, key.sealed().length - HEADER_LENGTH), key.accountId(),
                ApiKey.permissionsOf(key.permissions()));
        }
        catch (final AEADBadTagException ex)
        {
            return null;
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("AES-GCM is part of every JDK", ex);
        }
    }

    /** Whether this gateway has the sealing key that the sealed bytes name. */
    public boolean hasSealingKeyOf(final SealedKey key)
    {
        return null != sealingKeyOf(key);
    }

    /** Whether the key is sealed with a sealing key that this gateway uses only for decryption. */
    public boolean needsResealing(final SealedKey key)
    {
        return hasSealingKeyOf(key) && keys.get(0) != sealingKeyOf(key);
    }

    /**
     * The key's listen key: its digest, then 128 bits that only a gateway can compute. No listen key is stored. Null if
     * the key has none, or cannot be opened.
     */
    String listenKeyOf(final SealedKey key)
    {
        final SealingKey sealingKey = sealingKeyOf(key);
        if (null == sealingKey || 0 == key.listenOpenedTimeNs())
        {
            return null;
        }
        final String digest = key.digest().hex();
        final byte[] proof = hmac(sealingKey.listenKeys(), ascii(digest + key.listenOpenedTimeNs()));
        return digest + HexFormat.of().formatHex(proof, 0, KeyDigest.HEX_LENGTH / 2);
    }

    /**
     * The API key that a request creates. Every gateway derives the same one, so any gateway can answer a resend of the
     * request.
     */
    public String apiKeyFor(final long requestHigh, final long requestLow)
    {
        return HexFormat.of().formatHex(hmac(
            keys.get(0).apiKeys(),
            ByteBuffer.allocate(2 * Long.BYTES).putLong(requestHigh).putLong(requestLow).array()));
    }

    /** The secret with which a key with {@link Permission#SBE} logs on, in base64. */
    public String sbeSecretOf(final String apiKey, final long issuedTimeNs)
    {
        return Base64.getEncoder().encodeToString(ProofLogon.issuedSecret(principalSecret, apiKey, issuedTimeNs));
    }

    /** Whether an API key has the form of those from {@link #apiKeyFor}. */
    static boolean mayBeDerived(final String apiKey)
    {
        return apiKey.matches("[0-9a-f]{64}");
    }

    private SealingKey sealingKeyOf(final SealedKey key)
    {
        final byte[] sealed = key.sealed();
        if (sealed.length >= HEADER_LENGTH + TAG_LENGTH && (FORMAT == sealed[0] || EXTENDED_FORMAT == sealed[0]))
        {
            final int id = ByteBuffer.wrap(sealed).getInt(ID_OFFSET);
            for (final SealingKey candidate : keys)
            {
                if (id == candidate.id())
                {
                    return candidate;
                }
            }
        }
        return null;
    }

    private static Cipher cipher(final int mode, final SealingKey key, final byte[] sealed)
        throws GeneralSecurityException
    {
        final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
            mode, key.cipherKey(), new GCMParameterSpec(TAG_LENGTH * Byte.SIZE, sealed, NONCE_OFFSET, NONCE_LENGTH));
        if (FORMAT != sealed[0])
        {
            cipher.updateAAD(sealed, 0, 1);
        }
        return cipher;
    }

    private static byte[] context(final KeyDigest digest, final long accountId, final int permissions)
    {
        return ByteBuffer.allocate(3 * Long.BYTES + Integer.BYTES)
            .putLong(digest.high()).putLong(digest.low()).putLong(accountId).putInt(permissions).array();
    }

    private static byte[] hmac(final byte[] key, final byte[] message)
    {
        try
        {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(message);
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException(HMAC + " is part of every JDK", ex);
        }
    }

    private static byte[] ascii(final String text)
    {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
