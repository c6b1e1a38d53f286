package io.lockstep.benchmarks.cluster;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ClusterFolderTest
{
    /** Without a reservation, some of this many random blocks would almost certainly be equal. */
    private static final int FOLDERS = 150;

    @Test
    void shouldNameOnlyWhatDiffersFromAnInstalledNode()
    {
        assertEquals("override  node: snapshot.interval.minutes=0 start.requires.peers=0",
            ClusterFolder.describe(Map.of("profile", "durable", "idle", "backoff", "datagram.bytes", "1408")));
        assertEquals(
            "override  node: datagram.bytes=8192 idle=yield profile=fast snapshot.interval.minutes=0 " +
            "start.requires.peers=0",
            ClusterFolder.describe(Map.of("profile", "fast", "idle", "yield", "datagram.bytes", "8192")));
    }

    @Test
    void shouldKeepItsPortsFromOthersBeforeANodeBindsThem() throws IOException
    {
        final List<ClusterFolder> folders = new ArrayList<>();
        try
        {
            while (folders.size() < FOLDERS)
            {
                folders.add(new ClusterFolder(1));
            }
            assertEquals(FOLDERS, folders.stream().map((folder) -> folder.statusPage(0)).distinct().count());
        }
        finally
        {
            CloseHelper.closeAll(folders);
        }
    }
}
