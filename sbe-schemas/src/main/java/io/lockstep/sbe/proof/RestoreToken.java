package io.lockstep.sbe.proof;

import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The secret that is generated when a restore is prepared. It exempts the corrections from approval by a second person.
 */
public record RestoreToken(long high, long low)
{
    /** Its name in a prepared backup, and in the bridge's {@code loss.dir}. */
    public static final String FILE = "restore.token";

    private static final int HALF_DIGITS = 16;

    public static RestoreToken random()
    {
        final SecureRandom random = new SecureRandom();
        return new RestoreToken(random.nextLong(), random.nextLong());
    }

    /**
     * Returns the token in a folder, if it has one.
     *
     * @throws IllegalArgumentException unless the file has the {@link #text()} of a token.
     */
    public static Optional<RestoreToken> read(final Path folder) throws IOException
    {
        final Path file = folder.resolve(FILE);
        return Files.notExists(file) ? Optional.empty() : Optional.of(parse(Files.readString(file)));
    }

    private static RestoreToken parse(final String text)
    {
        if (!text.matches("\\p{XDigit}{32}\\s*"))
        {
            throw new IllegalArgumentException(FILE + ": must be 32 hex digits");
        }
        return new RestoreToken(HexFormat.fromHexDigitsToLong(text, 0, HALF_DIGITS),
            HexFormat.fromHexDigitsToLong(text, HALF_DIGITS, 2 * HALF_DIGITS));
    }

    public String text()
    {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }

    /**
     * The core stores only this digest of the token, because gateways and bridges can read its snapshots. It is never
     * 0.
     */
    public long digest()
    {
        final byte[] key = ByteBuffer.allocate(SessionKey.LENGTH).putLong(high).putLong(low).array();
        return new SessionKey(key).tag(0, 0, new UnsafeBuffer(key), 0, 0) | 1;
    }
}
