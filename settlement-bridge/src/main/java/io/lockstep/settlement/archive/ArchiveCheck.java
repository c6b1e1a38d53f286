package io.lockstep.settlement.archive;

import io.lockstep.sbe.archive.DamagedArchiveException;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFileName;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks every file of an event archive, and that the files lead from the first event to a node's events. Unlike a
 * reader, it goes on after a fault, so that it names them all. Single-threaded.
 */
final class ArchiveCheck
{
    /** The part of the current history that a node has. */
    interface NodeTerms
    {
        /** The first term whose first event the node has. */
        long firstTerm();

        /** The term of the node's last event. */
        long lastTerm();

        long firstHash(long term) throws IOException;
    }

    /** Complete terms that a node may not have copied yet. */
    private static final int MAX_LAG_TERMS = 2;

    private final EventArchive archive;
    private final NavigableMap<Long, List<EventFileName>> byTerm = new TreeMap<>();
    private final List<EventFileName> current = new ArrayList<>();
    /** The hashes that are known to be of this exchange. */
    private final Set<Long> knownHashes = new HashSet<>();
    private final List<String> faults = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    /** Nothing links the files below this term to the nodes. */
    private long firstLinkedTerm;
    private int fileCount;

    ArchiveCheck(final EventArchive archive)
    {
        this.archive = archive;
    }

    void checkFiles(final Consumer<String> progress) throws IOException
    {
        final List<Path> files = archive.files();
        for (final Path file : files)
        {
            progress.accept("file " + ++fileCount + " of " + files.size());
            final EventFileName name = EventFileName.parse(file.getFileName().toString());
            if (null == name || !archive.path(name).equals(file))
            {
                faults.add(file + " is foreign: no node writes a file of that name there");
                continue;
            }
            byTerm.computeIfAbsent(name.term(), (term) -> new ArrayList<>()).add(name);
            try
            {
                archive.read(name);
            }
            catch (final DamagedArchiveException ex)
            {
                faults.add(ex.getMessage());
            }
        }
    }

    /** Call it after {@link #checkFiles}. */
    void checkHistory(final NodeTerms node) throws IOException
    {
        final long endTerm = Math.min(
            node.lastTerm(), Math.max(node.firstTerm(), byTerm.isEmpty() ? 0 : byTerm.lastKey() + 1));
        long hash = node.firstHash(endTerm);
        knownHashes.add(hash);
        for (long term = endTerm - 1; term >= 0; term--)
        {
            final EventFileName name = EventArchive.endingWith(byTerm.getOrDefault(term, List.of()), hash);
            if (null != name)
            {
                current.add(name);
                hash = name.firstHash();
            }
            else if (term < node.firstTerm())
            {
                faults.add(archive.missing(term, hash));
                firstLinkedTerm = term + 1;
                findGapsBelow(term);
                break;
            }
            else
            {
                if (!current.isEmpty())
                {
                    faults.add(archive.missing(term, hash) + "; the nodes write it again before they delete it");
                }
                hash = node.firstHash(term);
            }
            knownHashes.add(hash);
        }
        if (0 == firstLinkedTerm && node.firstTerm() > 0 && current.getLast().firstSeq() > 1)
        {
            faults.add("the events before " + archive.path(current.getLast()) + " are missing");
        }
        findMissingTail(endTerm, node.lastTerm());
        classifyOthers();
    }

    private void findMissingTail(final long endTerm, final long lastTerm) throws IOException
    {
        // List the files again, because the nodes may have added some while checkFiles was reading.
        final long nextTerm = archive.files().stream()
            .map((file) -> EventFileName.parse(file.getFileName().toString())).filter(Objects::nonNull)
            .mapToLong((name) -> name.term() + 1).reduce(endTerm, Math::max);
        if (lastTerm - nextTerm > MAX_LAG_TERMS)
        {
            faults.add("the files of terms " + nextTerm + " to " + (lastTerm - 1) + " are missing");
        }
    }

    private void findGapsBelow(final long endTerm)
    {
        long expected = 0;
        final List<Long> terms = new ArrayList<>(byTerm.headMap(endTerm).keySet());
        terms.add(endTerm);
        for (final long term : terms)
        {
            if (term > expected)
            {
                faults.add(term == expected + 1 ? "the file of term " + expected + " is missing" :
                    "the files of terms " + expected + " to " + (term - 1) + " are missing");
            }
            expected = term + 1;
        }
    }

    /**
     * Classifies the files outside the current history. A lost history branches off the current one, whereas the files
     * of another exchange share no event with it.
     */
    private void classifyOthers()
    {
        final Set<EventFileName> used = new HashSet<>(current);
        byTerm.tailMap(Math.max(0, firstLinkedTerm - 1)).values().stream().flatMap(List::stream)
            .filter((name) -> !used.contains(name)).forEach((name) ->
            {
                if (knownHashes.contains(name.firstHash()) || knownHashes.contains(name.lastHash()))
                {
                    knownHashes.add(name.lastHash());
                    notes.add(archive.path(name) + " is not read: it is of a lost history, or part of another file");
                }
                else
                {
                    faults.add(archive.path(name) + " is foreign: nothing links it to this exchange's events");
                }
            });
    }

    List<String> faults()
    {
        return faults;
    }

    List<String> notes()
    {
        return notes;
    }

    String summary()
    {
        return fileCount + " files, " + current.size() + " of the current history" + current.stream()
            .max(Comparator.comparingLong(EventFileName::term)).map((name) -> ", up to term " + name.term()).orElse("");
    }
}
