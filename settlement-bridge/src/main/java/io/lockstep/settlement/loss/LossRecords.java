package io.lockstep.settlement.loss;

import io.lockstep.settlement.sink.SinkPosition;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The records in {@code loss.dir}. The folder is read anew for each question, because a tool may add to it. */
public final class LossRecords
{
    private final Path directory;

    public LossRecords(final Path directory)
    {
        this.directory = directory;
    }

    /** Whether a record lists the lost events of a store or journal that ends at this position. */
    public boolean covers(final SinkPosition position)
    {
        return all().stream().anyMatch((record) -> record.covers(position));
    }

    public boolean hasOpenCorrections()
    {
        return folders().stream().anyMatch((folder) -> Files.exists(folder.resolve(LossRecord.OPEN)));
    }

    Path directory()
    {
        return directory;
    }

    /** Oldest first. */
    List<LossRecord> all()
    {
        return folders().stream().map(LossRecord::new).sorted(Comparator.comparingLong(LossRecord::number)).toList();
    }

    private List<Path> folders()
    {
        final File[] folders = directory.toFile().listFiles((parent, name) -> name.matches("\\d+-.*Z"));
        return null == folders ? List.of() :
            Arrays.stream(folders).filter(File::isDirectory).map(File::toPath).toList();
    }
}
