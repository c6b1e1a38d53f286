package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OwnStoresFileTest
{
    @TempDir
    private Path dir;

    private OwnStores read(final String lines) throws IOException
    {
        return OwnStores.read(Files.writeString(dir.resolve("mine"), lines.replace(';', '\n')));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "cql.contact=|must set cql.contact, kafka.bootstrap or both",
        "kafka.bootstrap=a:1;cql.keyspace=b|cql.keyspace: only cql.* keys beside cql.contact",
        "cql.contact=a:1;journal.dir=b|journal.dir: only",
        "cql.contact=a:1 # mine|cql.contact: must have no quotes and no comment"})
    void shouldNameTheKeyThatDoesNotBelong(final String lines, final String reason)
    {
        final String message = assertThrows(CommandFailure.class, () -> read(lines)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void shouldReplaceOnlyTheStoreThatItNames() throws IOException
    {
        final Instance instance = new Instance(dir);
        instance.save(InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.FAST));
        read("cql.contact=a:1;cql.key.file=cql.key").saveIn(instance);

        assertEquals(List.of("kafka", "node0"), instance.processNames().subList(0, 2));
        assertEquals(Map.of("cql.contact", "a:1", "cql.key.file", Path.of("cql.key").toAbsolutePath().toString()),
            OwnStores.of(instance).settings());
    }

    @Test
    void shouldGiveEachRunOtherNamesThanTheFiles() throws IOException
    {
        final OwnStores mine = read("cql.contact=a:1;cql.keyspace=live;kafka.bootstrap=b:2;kafka.prefix=live.");
        final OwnStores run = mine.forOneRun("demo");

        assertTrue(run.keyspace().startsWith("lockstep_demo_"), run.keyspace());
        assertTrue(run.topicPrefix().startsWith("lockstep-demo-"), run.topicPrefix());
        assertNotEquals(run, mine.forOneRun("demo"));
        assertEquals(OwnStores.NONE, OwnStores.NONE.forOneRun("demo"));
    }
}
