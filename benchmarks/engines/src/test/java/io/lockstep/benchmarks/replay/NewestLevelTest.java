package io.lockstep.benchmarks.replay;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.NoEvents;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.util.UncheckedIo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A lower feature level skips rules, so a benchmark would time less than a new exchange does. */
class NewestLevelTest
{
    private static final Pattern CHOICE_OF_LEVEL =
        Pattern.compile("(\\.|::)(genesis|setFeatureLevel)\\b|Genesis\\w*Encoder");

    @ParameterizedTest
    @ValueSource(strings = {"avalanche-excerpt.tar.xz", "edge/reuse_id_after_cancel.bin"})
    void shouldOpenAStreamsMarketAtTheNewestLevel(final String name) throws IOException
    {
        final ExchangeStateMachine machine = new ExchangeStateMachine(new NoEvents()
        {
        });
        try (StreamFiles files = new StreamFiles(Path.of("src/test/resources/replay", name)))
        {
            ReplayMarket.of(files.streams().get(0)).open(machine, InstrumentRules.FULL);
        }

        assertEquals(FeatureLevel.LATEST, machine.featureLevel());
    }

    /** One class starts every core, and one every cluster. */
    @Test
    void shouldLetNoBenchmarkChooseItsOwnLevel() throws IOException
    {
        final List<String> choosers = new ArrayList<>();
        for (final String sources : List.of("src/main/java", "../src/main/java"))
        {
            try (Stream<Path> files = Files.walk(Path.of(sources)))
            {
                files.filter(Files::isRegularFile)
                    .filter((file) -> CHOICE_OF_LEVEL.matcher(UncheckedIo.get(() -> Files.readString(file))).find())
                    .forEach((file) -> choosers.add(file.getFileName().toString()));
            }
        }

        assertEquals(List.of("CoreStarter.java", "SbeSetup.java"), choosers);
    }
}
