package io.lockstep.deploy.pack;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Prints the container's base image, and the alternatives if it is unavailable. Jib's own error names only the file or
 * URL that failed.
 */
public final class BaseImage
{
    private static final String FILE = "tar://";
    private static final String WAY_OUT =
        "-Dimage.base=tar:///PATH takes the base from a file, -Djib.skip makes no image";

    private BaseImage()
    {
    }

    /**
     * @param arguments the base image: a name, or {@code tar://} followed by a file path.
     * @throws IllegalArgumentException if the file is unreadable.
     */
    public static void main(final String[] arguments)
    {
        System.out.println(describe(arguments[0]));
    }

    static String describe(final String base)
    {
        if (!base.startsWith(FILE))
        {
            return "The base image is " + base + ", from its registry. Where that cannot be reached: " + WAY_OUT + '.';
        }
        final Path file = Path.of(base.substring(FILE.length()));
        if (!Files.isReadable(file))
        {
            throw new IllegalArgumentException("image.base: cannot read the file " + file + "; " + WAY_OUT);
        }
        return "The base image is " + file + '.';
    }
}
