package io.lockstep.gateway.security;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The bytes that are sealed: an API key, its credential and its options. They are stored for good, so a new layout
 * needs a new format number in {@link KeySealer}. Stateless.
 */
final class ApiKeyCodec
{
    private static final List<KeyType> TYPES = List.of(KeyType.HMAC, KeyType.ED25519, KeyType.RSA);
    /** A flag in the byte that holds the key type. */
    private static final int HAS_LABEL = 0x40;
    private static final int BINANCE_DIALECT = 1;
    private static final int ROUTE_SIGNATURE = 2;
    /** The other six bits of the flags are the withdrawn permissions. */
    private static final int WITHDRAWN_SHIFT = 2;

    private ApiKeyCodec()
    {
    }

    static byte[] encode(final ApiKey key)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes))
        {
            final String credential = key.credential().text();
            out.writeByte(TYPES.indexOf(key.type()) | (null == key.label() ? 0 : HAS_LABEL));
            out.writeByte(key.withdrawnBits() << WITHDRAWN_SHIFT |
                (Dialect.BINANCE == key.dialect() ? BINANCE_DIALECT : 0) |
                (key.requiresRouteSignature() ? ROUTE_SIGNATURE : 0));
            write(out, key.key().getBytes(StandardCharsets.UTF_8));
            write(out, KeyType.HMAC == key.type() ?
                credential.getBytes(StandardCharsets.UTF_8) : Base64.getDecoder().decode(credential));
            if (null != key.label())
            {
                write(out, key.label().getBytes(StandardCharsets.UTF_8));
            }
            if (!key.addresses().texts().isEmpty())
            {
                // Compressed, because a sealed key must fit in one event.
                try (OutputStream addresses = new DeflaterOutputStream(out))
                {
                    addresses.write(key.addresses().toString().getBytes(StandardCharsets.US_ASCII));
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
    }

    static ApiKey decode(final byte[] bytes, final long accountId, final Set<Permission> permissions)
    {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes)))
        {
            final int first = in.readByte();
            final KeyType type = TYPES.get(first & ~HAS_LABEL);
            final int flags = in.readUnsignedByte();
            final String key = new String(read(in), StandardCharsets.UTF_8);
            final Credential credential = KeyType.HMAC == type ?
                HmacSecret.of(new String(read(in), StandardCharsets.UTF_8)) :
                PublicKeyCredential.of(type, Base64.getEncoder().encodeToString(read(in)));
            final String label = 0 == (first & HAS_LABEL) ? null : new String(read(in), StandardCharsets.UTF_8);
            return new ApiKey(key, credential, accountId, permissions, new KeyOptions(
                0 == in.available() ? AddressAllowList.ANYWHERE : addresses(in),
                0 != (flags & BINANCE_DIALECT) ? Dialect.BINANCE : Dialect.IDEMPOTENT,
                0 != (flags & ROUTE_SIGNATURE)))
                .labelled(label).limitedTo(ApiKey.permissionsOf(~(flags >> WITHDRAWN_SHIFT)));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static AddressAllowList addresses(final DataInputStream in) throws IOException
    {
        try (InflaterInputStream text = new InflaterInputStream(in))
        {
            return AddressAllowList.of(List.of(new String(text.readAllBytes(), StandardCharsets.US_ASCII).split(",")));
        }
    }

    private static void write(final DataOutputStream out, final byte[] field) throws IOException
    {
        out.writeShort(field.length);
        out.write(field);
    }

    private static byte[] read(final DataInputStream in) throws IOException
    {
        return in.readNBytes(in.readUnsignedShort());
    }
}
