package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;

/** The generated TLS files of an instance's FIX ports. */
public final class FixCertificates
{
    private FixCertificates()
    {
    }

    /**
     * Issues a certificate for loopback unless a valid one exists, and writes the files that clients trust.
     *
     * @return the PEM file with the gateways' certificate and private key.
     */
    public static Path prepare(final Instance instance)
    {
        final Path trusted = instance.fixCertificate();
        final Path server = trusted.resolveSibling("server.pem");
        try
        {
            final ServerIdentity identity =
                ServerIdentity.readOrIssue(trusted.resolveSibling("server.p12"), List.of("localhost", "127.0.0.1"));
            // Another gateway may be reading the files, so they are written only if they change.
            if (!Files.exists(server) || !Files.exists(trusted) ||
                !identity.serverPem().equals(Files.readString(server)))
            {
                DirectoryTree.delete(server);
                Files.writeString(trusted, identity.caPem());
                Files.write(trusted.resolveSibling("ca.jks"), identity.javaTrustStore());
                SecretFile.create(server, identity.serverPem());
            }
            return server;
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            throw new CommandFailure("cannot create the FIX certificate in " + trusted.getParent() + ": " + ex, ex);
        }
    }
}
