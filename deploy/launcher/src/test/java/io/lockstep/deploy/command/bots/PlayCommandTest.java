package io.lockstep.deploy.command.bots;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlayCommandTest
{
    private static final String TRADES = "time,price,qty\n1738314000,42000.5,0.25\n";

    @TempDir
    private Path dir;
    private final StringWriter output = new StringWriter();

    private int play(final String text, final String... options) throws IOException
    {
        final PrintWriter writer = new PrintWriter(output, true);
        final Path file = Files.writeString(dir.resolve("BTCUSDT.csv"), text);
        final List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("--dir", dir.resolve("run").toString(), file.toString()));
        return new CommandLine(new PlayCommand()).setOut(writer).setErr(writer)
            .execute(arguments.toArray(String[]::new));
    }

    private void assertOutput(final String expected)
    {
        assertTrue(output.toString().contains(expected), output::toString);
    }

    @Test
    void shouldCheckWithoutAnExchange() throws IOException
    {
        assertEquals(0, play(TRADES, "--check"));

        assertOutput("columns: time, price, quantity = \"qty\" (from the header)");
        assertOutput("1 row, prices 42000.5 to 42000.5, volume 0.25");
        assertFalse(Files.exists(dir.resolve("run")));
    }

    @Test
    void shouldStartNothingForABadLastLine() throws IOException
    {
        assertEquals(1, play(TRADES + "1738314001,oops,1\n", "--speed=2"));

        assertOutput("line 3: price \"oops\" is not a number");
        assertFalse(Files.exists(dir.resolve("run")));
    }

    @Test
    void shouldPassOnTheOptionsThatDecideAReading() throws IOException
    {
        assertEquals(0, play("1738314000,A,3,50\n1738314001,B,1,1\n1738314002,A,oops,1\n", "--check", "--select=A",
            "--columns=time,symbol,quantity,price", "--volume-in=QUOTE", "--contract-size=100", "--skip-bad-rows"));

        assertOutput("1 row, prices 50 to 50, volume 6,");
    }

    @Test
    void shouldReadDatesInTheGivenZone() throws IOException
    {
        assertEquals(0, play("time,price,qty\n2025-01-31 10:00:00,5,1\n", "--check", "--time-zone=+01:00"));

        assertOutput("2025-01-31T09:00:00Z to");
    }

    @Test
    void shouldTakeTheGivenIntervalAndStarts() throws IOException
    {
        assertEquals(0,
            play("time,open,high,low,close\n2025-03-31,5,5,5,5\n", "--check", "--interval=1M", "--start-times"));

        assertOutput("2025-03-31T00:00:00Z to 2025-04-30T00:00:00Z");
    }

    @Test
    void shouldRejectAnExchangeThatIsNotForTesting() throws IOException
    {
        final Instance instance = new Instance(dir.resolve("run"));
        instance.save(InstanceSettings.create(PortLayout.from(23_000), InstanceSettings.Profile.DURABLE));

        assertEquals(1, play(TRADES, "--speed=2"));

        assertOutput("was not started for testing");
        assertTrue(instance.settings().marketSeed().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "--speed=0, --speed must be from 0.01", "--speed=NaN, --speed must be", "--delay=-1, --delay must be from 0",
        "--decimal-mark=x, a point or a comma", "--price-decimals=9, --price-decimals must be from 0 to 8",
        "--contract-size=0, --contract-size must be from", "--time-zone=Mars, --time-zone must be a region",
        "--interval=0d, --interval must be", "--interval=1y, --interval must be", "--interval=1000M, from 1 to 999"})
    void shouldRejectAnOptionOutOfRange(final String option, final String message) throws IOException
    {
        assertEquals(2, play(TRADES, option));

        assertOutput(message);
    }
}
