package io.lockstep.node;

import io.aeron.Aeron;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.node.integrity.Finding;
import io.lockstep.node.integrity.Finding.State;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.SetAsideStore;
import io.lockstep.node.integrity.StorageRepairer;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Verifies the working copy of a backup, of a stopped node's data or of a standby's copy, before a node runs on it. */
final class BackupVerifier
{
    private BackupVerifier()
    {
    }

    /**
     * Returns the value of {@code --before} that discards the log from the damage on. No entry ends at that position,
     * so the value cannot be mistaken for a command's.
     */
    static long pointOfDamage(final Finding finding)
    {
        return finding.logEnd() + RecordedFrames.HEADER_LENGTH;
    }

    /**
     * Verifies a copy, and truncates its torn writes.
     *
     * @param source the folder that was copied.
     * @param before the operator's {@code --before}, or null.
     * @return the {@link #pointOfDamage} if the log was truncated there, because {@code before} allows that; otherwise
     *     -1.
     * @throws IllegalStateException if the copy is damaged.
     */
    static long verify(final Path source, final Path work, final LogPoint before, final Consumer<String> progress)
    {
        final List<String> proofs = List.of(NodeDataCopier.METADATA_COPY, RestoreManifest.FILE);
        proofs.stream().filter((name) -> Files.exists(source.resolve(name)))
            .forEach((name) -> UncheckedIo.run(() -> Files.copy(source.resolve(name), work.resolve(name))));
        try
        {
            return repair(work, before, progress);
        }
        finally
        {
            Stream.concat(proofs.stream(), Stream.of(SetAsideStore.FOLDER))
                .forEach((name) -> IoUtil.delete(work.resolve(name).toFile(), true));
        }
    }

    private static long repair(final Path work, final LogPoint before, final Consumer<String> progress)
    {
        final IntegrityStatus status = new IntegrityStatus();
        final Finding first = new StorageRepairer(work, List.of(), status).ofCopy(true).repair();
        final boolean isLogDamaged = State.INTACT != first.state() && first.logEnd() >= 0;
        // If --before is at or before the damage, the damaged part would be dropped anyway.
        final boolean isCut = isLogDamaged && null != before && before.position() <= pointOfDamage(first);
        final Finding finding = !isCut ? first :
            new StorageRepairer(work, List.of(), status).ofCopy(true).endingLogAt(first.logEnd()).repair();
        if (State.INTACT != finding.state())
        {
            throw new IllegalStateException("it is damaged: " + finding.description() + ". Use another copy" +
                (isLogDamaged && !isCut ? ", or give up the damaged rest with --before " + pointOfDamage(first) : ""));
        }

        if (isCut)
        {
            progress.accept("WARNING: the log is damaged, and ends at position " + finding.logEnd());
        }
        if (status.damageCount() > 0)
        {
            progress.accept("WARNING: some events are damaged. The nodes will stop and name them");
        }
        return isCut ? pointOfDamage(first) : Aeron.NULL_VALUE;
    }
}
