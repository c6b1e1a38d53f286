package io.lockstep.preflight;

import io.aeron.security.CredentialsSupplier;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;

import static io.lockstep.preflight.CheckResult.Level.FAILED;
import static io.lockstep.preflight.CheckResult.Level.OK;
import static io.lockstep.preflight.CheckResult.Level.WARNING;

/**
 * A file of secrets, checked for presence, permissions and syntax.
 *
 * @param credentials null if the file is unusable, or is not for logging on to the nodes.
 */
record KeyCheck(ProcessPlan.KeyFile source, CheckResult finding, CredentialsSupplier credentials)
{
    static final String TOPIC = "keys";

    static KeyCheck of(final ProcessPlan.KeyFile source)
    {
        final Path file = source.file();
        final String name = source.key() + " " + file;
        final String user = System.getProperty("user.name");
        try
        {
            final PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
            if (!Files.isReadable(file))
            {
                return failed(source, name + " belongs to " + attributes.owner().getName() + ", and " + user +
                    " cannot read it; chown it to the service's user, and chmod 600");
            }
            final CredentialsSupplier credentials = source.reader().read(file);
            return new KeyCheck(source, attributes.permissions().contains(PosixFilePermission.OTHERS_READ) ?
                WARNING.of(TOPIC, name + " can be read by every user; chmod 600") :
                OK.of(TOPIC, name + " is valid and private"), credentials);
        }
        catch (final NoSuchFileException ex)
        {
            return failed(source, name + " does not exist; copy it to this host, or correct " + source.key());
        }
        catch (final IOException ex)
        {
            return failed(source, name + " cannot be reached by " + user + "; check the permissions of its folders");
        }
        catch (final RuntimeException ex)
        {
            return failed(source, String.valueOf(ex.getMessage()).replace('\n', ' ') + "; correct " + name);
        }
    }

    private static KeyCheck failed(final ProcessPlan.KeyFile source, final String text)
    {
        return new KeyCheck(source, FAILED.of(TOPIC, text), null);
    }
}
