package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.ProcessSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A program that runs a temporary exchange, with a sleep process in place of Kafka, until it is signalled. */
final class InterruptedExchange
{
    private static final long WAIT_MS = 60_000;

    private InterruptedExchange()
    {
    }

    /**
     * @param args folder of the exchange, what to be doing when the signal comes, and a file to make then.
     */
    public static void main(final String[] args)
    {
        final Instance instance = new Instance(Path.of(args[0]));
        final boolean isWell = new TemporaryExchange(SourceTree.find(), instance).use(
            InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST),
            (exchange) -> act(instance, exchange, args[1], Path.of(args[2])));
        System.exit(isWell ? 0 : 1);
    }

    private static boolean act(
        final Instance instance, final LocalExchange exchange, final String what, final Path begun)
    {
        final ProcessSpec store = new ProcessSpec(Instance.KAFKA, List.of("sleep", "300"), instance.data("kafka"),
            instance.log("kafka"), "", () -> "it never is", 0, () -> {});
        exchange.supervisor().start(store);
        create(begun);
        switch (what)
        {
            case "start" -> exchange.supervisor().awaitReady(List.of(store), WAIT_MS);
            case "measure" -> Foreground.run("bench", new ProcessBuilder("sleep", "300").inheritIO(), WAIT_MS);
            case "wait" -> Await.until(WAIT_MS, () -> false);
            default -> throw new IllegalArgumentException(what);
        }
        return true;
    }

    private static void create(final Path file)
    {
        try
        {
            Files.createFile(file);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
