package io.lockstep.gateway.security;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PublicKeyCredentialTest
{
    private static PublicKeyCredential credentialOf(final PublicKey key)
    {
        return PublicKeyCredential.of("-----BEGIN PUBLIC KEY-----\n" +
            Base64.getMimeEncoder().encodeToString(key.getEncoded()) + "\n-----END PUBLIC KEY-----\n");
    }

    private static SignedPayload payloadOf(final int query, final int body)
    {
        return new SignedPayload(new byte[]{(byte)query}, new byte[]{(byte)body}, null);
    }

    @ParameterizedTest
    @CsvSource({"Ed25519, 255, Ed25519", "RSA, 2048, SHA256withRSA"})
    void shouldAcceptOnlyTheSignatureOfBothQueryAndBody(final String type, final int bits, final String algorithm)
        throws GeneralSecurityException
    {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance(type);
        generator.initialize(bits);
        final KeyPair pair = generator.generateKeyPair();
        final Signature signer = Signature.getInstance(algorithm);
        signer.initSign(pair.getPrivate());
        signer.update(new byte[]{1, 2});
        final String signature = Base64.getEncoder().encodeToString(signer.sign());
        final PublicKeyCredential credential = credentialOf(pair.getPublic());

        assertTrue(credential.verifies(payloadOf(1, 2), signature));
        assertTrue(credential.verifies(payloadOf(1, 2), URLEncoder.encode(signature, StandardCharsets.US_ASCII)));
        assertFalse(credential.verifies(payloadOf(0, 2), signature));
        assertFalse(credential.verifies(payloadOf(1, 0), signature));
        assertFalse(credential.verifies(payloadOf(1, 2), "no Base64"));
    }

    @ParameterizedTest
    @CsvSource({"2047, false", "2048, true", "4096, true", "4097, false"})
    void shouldTakeOnlyRsaKeysOfASafeAndAffordableSize(final int bits, final boolean isTaken)
        throws GeneralSecurityException
    {
        final PublicKey key = KeyFactory.getInstance("RSA")
            .generatePublic(new RSAPublicKeySpec(BigInteger.ONE.setBit(bits - 1), RSAKeyGenParameterSpec.F4));

        assertEquals(isTaken, null != credentialOf(key));
    }
}
