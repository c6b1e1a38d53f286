package io.lockstep.benchmarks.cluster;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CountBudgetsTest
{
    private static final CountCase CASE = new CountCase(OrderFlow.PLAIN, 64);

    @TempDir
    private Path dir;

    private static List<String> round(final int instructions, final double egressBytes)
    {
        return List.of("instructions=" + instructions + " log_bytes=224 event_bytes=464 egress_bytes=" + egressBytes);
    }

    @ParameterizedTest
    @CsvSource({
        "17.0.15+6, 10400, 432, ''",
        "17.0.15+6, 10401, 432, over budget: java17.plain.64.instructions",
        "17.0.15+6, 9000, 433, over budget: plain.64.egress_bytes",
        "17.0.16+8, 10900, 432, ''",
        "17.0.16+8, 10920, 432, over budget: java17.plain.64.instructions",
        "25.0.1+8, 9090, 432, ''",
        "25.0.1+8, 9091, 432, over budget: java25.plain.64.instructions",
        "21.0.4+7, 9000, 432, no budget: java21.plain.64.instructions"})
    void shouldAllowOnlyTheMeasuredSpread(
        final String java, final int instructions, final double egressBytes, final String expected) throws IOException
    {
        final Path file = dir.resolve("budgets.properties");
        new CountBudgets(file, Runtime.Version.parse("17.0.15+6"), "cpu", true)
            .renew(Map.of(CASE, new CountResult().add(round(10_000, 432)).add(round(10_200, 432))));
        new CountBudgets(file, Runtime.Version.parse("25.0.1+8"), "cpu", true)
            .renew(Map.of(CASE, new CountResult().add(round(9_000, 432))));

        final List<String> excesses = new CountBudgets(file, Runtime.Version.parse(java), "cpu", false)
            .excesses(CASE, new CountResult().add(round(instructions, egressBytes)));
        assertEquals(expected, String.join("", excesses).replaceAll("( is |;).*", ""));
    }
}
