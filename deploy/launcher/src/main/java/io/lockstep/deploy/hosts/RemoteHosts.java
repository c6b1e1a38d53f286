package io.lockstep.deploy.hosts;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** What {@code cluster apply} does as root on the hosts. Tests replace it. A failure is a {@code CommandFailure}. */
interface RemoteHosts
{
    /**
     * What a host has. A text is empty if the host has no such thing.
     *
     * @param mark as {@link #mark} left it.
     * @param packageSum of the package that a bundle has installed.
     * @param sums the SHA-256 of each of the bundle's files that the host has, by path.
     * @param texts the description and the settings files that the host has, by path. None is secret.
     */
    record Survey(
        String mark, Release release, String packageSum, Map<String, String> sums, Map<String, String> texts,
        Set<Role> running, boolean hasJava25)
    {
    }

    /** Changes nothing. */
    Survey survey(Bundle bundle);

    /** Leaves a word on the host, which a later survey returns. */
    void mark(String host, String mark);

    /** Copies a bundle to its host, runs it, and deletes the copy. */
    void run(String host, Path bundle, boolean isHeld);

    /**
     * Gives the running tunnel another configuration, and restarts no process.
     *
     * @param awaited a peer with which a handshake must succeed afterwards, or null.
     */
    void reloadTunnel(String host, String configuration, WireGuard.Peer awaited);

    /** Runs {@link LeaderHandover#COMMAND}, and returns its output, also if it fails. */
    String moveLeader(String host);
}
