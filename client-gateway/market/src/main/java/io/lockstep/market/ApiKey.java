package io.lockstep.market;

import io.lockstep.settings.KeyLine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A key of the gateway, and its file of one line {@code key:secret}. Immutable.
 *
 * @param key    sent with each request.
 * @param secret that signs it.
 */
record ApiKey(String key, String secret)
{
    private static final String ALGORITHM = "HmacSHA256";

    /**
     * Read a key file.
     *
     * @param file to read.
     * @return the key.
     * @throws IllegalArgumentException when it holds no key; the message names the file, never the secret.
     */
    static ApiKey read(final Path file)
    {
        try
        {
            final KeyLine line = KeyLine.read(file);
            return new ApiKey(line.name(), line.secret());
        }
        catch (final IOException ex)
        {
            throw new IllegalArgumentException(file + ": cannot be read", ex);
        }
    }

    /**
     * Write the key file whole or not at all, for its owner alone.
     *
     * @param file that is made or replaced.
     */
    void write(final Path file)
    {
        final FileAttribute<?>[] ownerOnly =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix") ?
            new FileAttribute<?>[]{
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))} :
            new FileAttribute<?>[0];
        final Path unfinished = file.resolveSibling(file.getFileName() + ".new");
        try
        {
            Files.createDirectories(file.getParent());
            Files.deleteIfExists(unfinished);
            Files.createFile(unfinished, ownerOnly);
            Files.writeString(unfinished, key + ":" + secret + "\n");
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("API key cannot be written to " + file, ex);
        }
    }

    /**
     * Sign the parameters of a request.
     *
     * @param params percent-encoded, {@code name=value&name=value}.
     * @return the same with the signature behind.
     */
    String sign(final String params)
    {
        return params + "&signature=" + mac(params);
    }

    /** The form with a route signature behind it, for a POST without a query. */
    String signPost(final String path, final String form)
    {
        return form + "&routeSignature=" + mac("lockstep-route\nPOST\n" + path + "\n\n" + form);
    }

    private String mac(final String text)
    {
        try
        {
            final Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException(ALGORITHM + " is not available", ex);
        }
    }

    @Override
    public String toString()
    {
        return "ApiKey{key=" + key + '}';
    }
}
