package io.lockstep.deploy.released;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The instance that a release left, with the answers that it gave. It is stopped after each test. */
abstract class ReleasedExchangeFixture
{
    @TempDir
    Path dir;
    Instance instance;
    LocalExchange exchange;
    ReleasedClient client;
    Map<String, Object> recorded;
    Map<String, Object> plan;

    void unpack(final String archive, final String answersJson) throws IOException
    {
        ReleasedFiles.unpack(archive, dir);
        recorded = Json.asObject(Json.parse(answersJson));
        plan = Json.asObject(recorded.get("plan"));
        instance = new Instance(dir.resolve("run"));
        exchange = ReleasedFiles.onFreePorts(instance);
        client = new ReleasedClient(instance);
    }

    @AfterEach
    void stop()
    {
        if (null != exchange)
        {
            exchange.down();
        }
    }
}
