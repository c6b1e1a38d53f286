package io.lockstep.deploy.hosts;

import java.nio.file.Path;
import java.util.List;

/**
 * The package that the bundles carry.
 *
 * @param sum its SHA-256. Two builds may have one version.
 */
record DebianPackage(Path file, String sum, Release release)
{
    static DebianPackage of(final Path file)
    {
        return new DebianPackage(file, Digest.of(List.of(file)), DebCheck.requireComplete(file));
    }
}
