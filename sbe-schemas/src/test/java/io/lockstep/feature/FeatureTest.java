package io.lockstep.feature;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.proof.ProofLogon;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FeatureTest
{
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+) \\| [\\d.]+ \\|[^|]+\\|([^|]*)\\|$");

    @Test
    void shouldHaveTheLevelsThatTheChangelogStates() throws IOException
    {
        final Map<Integer, String> stated = new TreeMap<>();
        ROW.matcher(Files.readString(Path.of("..", "docs", "CHANGELOG.md"))).results()
            .forEach((row) -> stated.put(Integer.valueOf(row.group(1)), row.group(2).strip()));

        final Map<Integer, String> declared = new TreeMap<>();
        IntStream.rangeClosed(0, FeatureLevel.LATEST).forEach((level) -> declared.put(level, ""));
        declared.putAll(Stream.of(Feature.values()).collect(Collectors.groupingBy(
            Feature::level, Collectors.mapping((feature) -> "`" + feature + "`", Collectors.joining(", ")))));

        assertEquals(stated, declared, "the table of feature levels in docs/CHANGELOG.md");
    }

    @Test
    void shouldOfferProofAtTheLevelThatClientsKnow()
    {
        assertEquals(ProofLogon.FEATURE_LEVEL, Feature.PROOF_OF_SENDER.level());
    }
}
