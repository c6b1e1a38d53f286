package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ScyllaLinkTest
{
    private static final Map<String, String> SET = Map.of(ScyllaLink.VARIABLE, "/bin/sh");

    @TempDir
    private Path dir;

    @Test
    void shouldKeepTheProgramWithoutTheVariable()
    {
        final Instance instance = new Instance(dir);
        final ScyllaLink link = new ScyllaLink(instance);
        link.update(SET);
        instance.save(InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.FAST));

        link.update(Map.of());

        assertEquals(Optional.of(Path.of("/bin/sh")), link.program());
    }

    @Test
    void shouldRejectWhatIsNoProgramAndCassandrasData() throws IOException
    {
        final ScyllaLink link = new ScyllaLink(new Instance(dir));
        assertThrows(CommandFailure.class, () -> link.update(Map.of(ScyllaLink.VARIABLE, dir.toString())));
        Files.createDirectories(new Instance(dir).data(Instance.CASSANDRA));
        assertThrows(CommandFailure.class, () -> link.update(SET));
        assertEquals(Optional.empty(), link.program());
    }
}
