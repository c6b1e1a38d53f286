package io.lockstep.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClientDefaultsTest
{
    private long nowNs;

    @Test
    void shouldPrintAnErrorWithItsTraceAndRepeatItOnceAMinute()
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final PrintingErrorHandler handler = new PrintingErrorHandler(new PrintStream(out, true), () -> nowNs);
        for (int second = 0; second < 90; second++)
        {
            nowNs = TimeUnit.SECONDS.toNanos(second);
            handler.onError(new ArithmeticException("fill " + second));
        }

        assertEquals(List.of("fill 0", "fill 60"), out.toString().lines().filter((line) -> line.contains("fill "))
            .map((line) -> line.replaceAll(".*: ", "")).toList());
        assertTrue(out.toString().contains("at " + getClass().getName()));
        assertTrue(new ExchangeClient.Context().errorHandler() instanceof PrintingErrorHandler);
    }

    @Test
    void shouldDeleteOnlyTheDirectoriesOfKilledClients(@TempDir final Path memory) throws IOException
    {
        for (final String name : List.of("killed", "paused", "foreign", "first", "second"))
        {
            Files.createDirectory(memory.resolve(name));
        }
        Files.createFile(memory.resolve("killed/lockstep-owner-1"));
        try (FileChannel paused = FileChannel.open(Files.createFile(memory.resolve("paused/lockstep-owner-2")), WRITE))
        {
            paused.lock();
            final DriverFolder first = new DriverFolder(memory.resolve("first"));
            new DriverFolder(memory.resolve("second")).close();
            first.close();
        }

        assertEquals(Set.of("paused", "foreign", "first", "second"), Set.of(memory.toFile().list()));
    }

    @Test
    void shouldReplyToTheAddressThatRoutesToTheNodes() throws IOException
    {
        assertEquals("127.0.0.1", RouteResolver.localHost("0=[bad:20002,1=127.0.0.2:20102"));
        for (final NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces()))
        {
            for (final InetAddress own : Collections.list(device.getInetAddresses()))
            {
                if (own instanceof Inet4Address && !own.isLoopbackAddress() && device.isUp())
                {
                    assertEquals("aeron:udp?endpoint=" + own.getHostAddress() + ":0|term-length=1m",
                        new ExchangeClient.Context().ingressEndpoints("0=" + own.getHostAddress() + ":1")
                        .egressChannel());
                }
            }
        }
    }
}
