package io.lockstep.deploy.chaos.disk;

import io.lockstep.restore.RestoreManifest;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static io.lockstep.deploy.chaos.disk.DamageKind.CUT;
import static io.lockstep.deploy.chaos.disk.DamageKind.EARLIER;
import static io.lockstep.deploy.chaos.disk.DamageKind.EMPTY;
import static io.lockstep.deploy.chaos.disk.DamageKind.FLIPPED_BIT;
import static io.lockstep.deploy.chaos.disk.DamageKind.HEADER_BIT;
import static io.lockstep.deploy.chaos.disk.DamageKind.MISDIRECTED_BLOCK;
import static io.lockstep.deploy.chaos.disk.DamageKind.MISSING;
import static io.lockstep.deploy.chaos.disk.DamageKind.PAYLOAD_BIT;
import static io.lockstep.deploy.chaos.disk.DamageKind.ZEROED_BLOCK;

/** The files of a node's data directory that steer its recovery. */
public enum FileKind
{
    LOG("a log segment", null),
    EVENTS("an event segment", null),
    SNAPSHOT("a snapshot segment", null),
    CATALOG("archive/archive.catalog"),
    RECORDING_LOG("cluster/recording.log"),
    NODE_STATE("cluster/node-state.dat"),
    /** Exists only after a restore. */
    RESTORE_MANIFEST(RestoreManifest.FILE),
    WATERMARK("watermark"),
    METADATA_COPY("metadata.copy"),
    FOLDER("the whole folder", "");

    private final String words;
    /** Relative to the data directory; null for a segment. */
    private final String path;

    FileKind(final String path)
    {
        this("`" + path + "`", path);
    }

    FileKind(final String words, final String path)
    {
        this.words = words;
        this.path = path;
    }

    /** Its name in the manual. */
    public String words()
    {
        return words;
    }

    public boolean isSegment()
    {
        return null == path;
    }

    /** What may go wrong with it. */
    public List<DamageKind> damageKinds()
    {
        if (FOLDER == this)
        {
            return List.of(EMPTY, EARLIER);
        }
        return isSegment() ?
            List.of(HEADER_BIT, PAYLOAD_BIT, ZEROED_BLOCK, MISDIRECTED_BLOCK, CUT, MISSING, EARLIER) :
            List.of(FLIPPED_BIT, ZEROED_BLOCK, MISDIRECTED_BLOCK, CUT, MISSING, EARLIER);
    }

    /** The files of this kind that exist. Segments are found through the catalog, which must be intact. */
    public List<Path> files(final Path dataDir)
    {
        if (isSegment())
        {
            return Segment.list(dataDir, this).stream().map(Segment::file).toList();
        }
        return Files.exists(dataDir.resolve(path)) ? List.of(dataDir.resolve(path)) : List.of();
    }
}
