package io.lockstep.node.integrity;

import io.lockstep.restore.DurableFiles;
import org.agrona.IoUtil;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lists the ranges of events that are damaged on every node. Such a range stops the node, also after a restart, until
 * it is repaired or the operator accepts its loss. Each line has a position, and whether that loss is accepted.
 */
final class LostEventsFile
{
    static final String FILE = "lost-events";
    static final String ACCEPT = "accept-lost-events";

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (open|accepted)");

    private final Map<Long, Boolean> isAcceptedByPosition = new TreeMap<>();
    private final Path dataDir;

    LostEventsFile(final Path dataDir)
    {
        this.dataDir = dataDir;
        new String(MetadataFiles.read(dataDir.resolve(FILE)), StandardCharsets.US_ASCII).lines()
            .map(LINE::matcher).filter(Matcher::matches)
            .forEach((line) -> isAcceptedByPosition.put(Long.valueOf(line.group(1)), "accepted".equals(line.group(2))));
    }

    /** Names the range, and the ways out. */
    String describe(final Damage damage)
    {
        return "no node has an intact copy of " + damage.describe() + ". If a backup or a standby's copy has them, " +
            "run: ln -s FOLDER " + dataDir.resolve(FrameRepairer.EXTRA_SOURCE) + ". To go on without these events, " +
            "run on each node: touch " + dataDir.resolve(ACCEPT);
    }

    List<Long> openPositions()
    {
        return isAcceptedByPosition.keySet().stream()
            .filter((position) -> !isAcceptedByPosition.get(position)).toList();
    }

    boolean isAccepted(final Damage damage)
    {
        return isAcceptedByPosition.getOrDefault(damage.from(), false);
    }

    boolean isOpen(final Damage damage)
    {
        return !isAcceptedByPosition.getOrDefault(damage.from(), true);
    }

    void add(final Damage damage)
    {
        if (null == isAcceptedByPosition.putIfAbsent(damage.from(), false))
        {
            write();
        }
    }

    void remove(final long position)
    {
        isAcceptedByPosition.remove(position);
        write();
    }

    /** Accepts the listed losses if the operator has asked for that. A request never covers later ones. */
    void acceptIfAsked()
    {
        if (Files.exists(dataDir.resolve(ACCEPT)))
        {
            isAcceptedByPosition.replaceAll((position, isAccepted) -> true);
            write();
            IoUtil.deleteIfExists(dataDir.resolve(ACCEPT).toFile());
        }
    }

    private void write()
    {
        DurableFiles.write(dataDir.resolve(FILE), isAcceptedByPosition.entrySet().stream()
            .map((each) -> each.getKey() + (each.getValue() ? " accepted\n" : " open\n"))
            .collect(Collectors.joining()));
    }
}
