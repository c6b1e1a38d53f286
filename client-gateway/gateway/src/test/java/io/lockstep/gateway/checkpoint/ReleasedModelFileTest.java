package io.lockstep.gateway.checkpoint;

import io.lockstep.gateway.model.ModelText;
import io.lockstep.gateway.model.ReadModel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPInputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each folder has the file that a release wrote, and the events that it had read, each behind its length. */
class ReleasedModelFileTest
{
    @TempDir
    private Path directory;

    private InputStream open(final String release, final String name) throws IOException
    {
        return new GZIPInputStream(getClass().getResourceAsStream("/model-files/" + release + '/' + name + ".gz"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"089c10d9", "e7cff65d", "f9d01ff7"})
    void shouldOpenAsTheModelOfItsEvents(final String release) throws IOException
    {
        final ReadModel expected = new ReadModel();
        final Path file = directory.resolve("model");
        try (InputStream events = open(release, "events"); InputStream model = open(release, "read-model"))
        {
            Files.copy(model, file);
            for (final ByteBuffer all = ByteBuffer.wrap(events.readAllBytes()); all.hasRemaining();)
            {
                final byte[] event = new byte[all.getInt()];
                all.get(event);
                expected.apply(new UnsafeBuffer(event), 0);
            }
        }
        assertTrue(expected.eventSeq() > 500);
        final Map<String, String> parts = ModelText.of(expected);
        final Map<String, String> loaded = ModelText.of(ModelFile.read(file).model());
        assertEquals(parts.keySet(), loaded.keySet());
        parts.forEach((name, text) -> assertEquals(text, loaded.get(name), name));
    }
}
