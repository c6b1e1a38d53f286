package io.lockstep.node.integrity;

import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Lists the positions of events that are damaged on every node, one per line. Such a range stops the node, also after a
 * restart, until it is repaired or the operator accepts its loss.
 */
final class LostEventsFile
{
    private static final String FILE = "lost-events";
    private static final String ACCEPT = "accept-lost-events";

    private final Set<Long> positions = new TreeSet<>();
    private final Path dataDir;

    LostEventsFile(final Path dataDir)
    {
        this.dataDir = dataDir;
        new String(MetadataFiles.read(dataDir.resolve(FILE)), StandardCharsets.US_ASCII).lines()
            .filter((line) -> line.matches("\\d{1,18}")).map(Long::valueOf).forEach(positions::add);
    }

    /** Names the range, and the ways out. */
    String describe(final Damage damage)
    {
        final Path link = dataDir.resolve(FrameRepairer.EXTRA_SOURCE);
        return "no node has an intact copy of " + damage.describe() +
            (positions.size() > 1 ? ", one of " + positions.size() + " ranges in " + dataDir.resolve(FILE) : "") +
            (Files.isSymbolicLink(link) || Files.exists(link) ? ". Nor has " + link + ", so remove that link" : "") +
            ". If a backup or a standby's copy has them, run: ln -s FOLDER " + link + ". To go on without these " +
            "events, run on each node that stops: touch " + dataDir.resolve(ACCEPT);
    }

    List<Long> positions()
    {
        return List.copyOf(positions);
    }

    boolean has(final Damage damage)
    {
        return positions.contains(damage.from());
    }

    void add(final Damage damage)
    {
        if (positions.add(damage.from()))
        {
            write();
        }
    }

    void remove(final long position)
    {
        positions.remove(position);
        write();
    }

    /** Whether the operator has accepted the listed losses. A request counts once, so it never covers later ones. */
    boolean takeAcceptance()
    {
        return UncheckedIo.get(() -> Files.deleteIfExists(dataDir.resolve(ACCEPT)));
    }

    private void write()
    {
        DurableFiles.write(
            dataDir.resolve(FILE),
            positions.stream().map((position) -> position + "\n").collect(Collectors.joining()));
    }
}
