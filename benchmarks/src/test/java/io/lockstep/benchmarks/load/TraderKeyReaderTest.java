package io.lockstep.benchmarks.load;

import io.lockstep.tools.ApiKey;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TraderKeyReaderTest
{
    @Test
    void shouldReadOnlyKeysThatMayTrade() throws IOException
    {
        final Path many = Files.writeString(Path.of("target", "many.keys"), """
            key.a.secret=sa
            key.a.account=1001
            key.a.permissions=READ,TRADE
            key.b.secret=sb
            key.b.account=0
            key.b.permissions=ADMIN
            key.c.secret=sc
            key.c.account=1003
            key.c.permissions=READ
            """);

        assertEquals(Map.of(1001L, new ApiKey("a", "sa")), TraderKeyReader.read(many));
    }
}
