package io.lockstep.node.backup;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.util.Digests;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists a backup's shared segments. It has a checksum, because pruning deletes what no manifest lists.
 *
 * @param segments by the name of the file in the backup's archive folder.
 */
record SegmentManifest(Map<String, EventSegment> segments)
{
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d+-\\d+\\.rec) (\\S+)$");

    static SegmentManifest parse(final String name, final byte[] content) throws DamagedFileException
    {
        final String text = new String(content, StandardCharsets.UTF_8);
        final SegmentManifest manifest = new SegmentManifest(new LinkedHashMap<>());
        for (final Matcher line = LINE.matcher(text); line.find();)
        {
            EventSegment.parse(line.group(2)).ifPresent((segment) -> manifest.segments.put(line.group(1), segment));
        }
        if (!manifest.text().equals(text))
        {
            throw new DamagedFileException(name + " is damaged, or of a later release");
        }
        return manifest;
    }

    String text()
    {
        final StringBuilder text = new StringBuilder("lockstep-backup 1\n");
        segments.forEach((file, segment) -> text.append(file).append(' ').append(segment.name()).append('\n'));
        final byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        return text + "crc32c " + Integer.toHexString(Digests.crc32c(bytes, bytes.length)) + "\n";
    }
}
