package io.lockstep.gateway.conformance;

import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Compares a real gateway and core with Binance's spot API documents, and keeps the manual's page of differences true.
 * The checks are in the resource folder {@code conformance}, whose {@code README.md} has their syntax.
 */
@Tag("system")
class BinanceConformanceTest
{
    private static final Path PAGE = Path.of("docs/api/binance-differences.md");
    private static final List<String> FILES = List.of(
        "routes", "websocket", "streams", "filters", "parameters", "enums", "errors", "examples", "rules", "bots");
    private static final String ONLY = System.getProperty("conformance.only", "");
    /** Most of the time is spent waiting for periodic streams. */
    private static final int CONCURRENT_CHECKS = 8;

    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void shouldDifferFromBinanceOnlyAsThePageSays(@TempDir final Path directory) throws IOException
    {
        final DifferencesPage page = new DifferencesPage("differences.txt");
        final List<Check> checks = FILES.stream()
            .flatMap((file) -> CheckParser.parse(file + ".txt").stream())
            .filter((check) -> Pattern.compile(ONLY).matcher(check.toString()).find()).toList();
        assertFalse(checks.isEmpty(), "no check matches " + ONLY);

        final List<Verdict> verdicts = run(checks, directory);

        final List<Verdict> failed = verdicts.stream().filter((verdict) -> null != verdict.failure()).toList();
        failed.forEach((verdict) -> System.out.println(verdict.check() + "\n    " + verdict.failure()));
        System.out.print(DifferencesPage.score(verdicts));
        assertEquals(List.of(), failed.stream().map(Verdict::check).toList(), "the output has the details");
        if (ONLY.isEmpty())
        {
            final Set<String> shown = new TreeSet<>();
            verdicts.forEach((verdict) -> shown.addAll(verdict.differences()));
            assertEquals(Set.of(), without(shown, page.ids()), "differences that differences.txt lacks");
            assertEquals(Set.of(), without(page.ids(), shown), "listed differences that no check shows");
            ManualTable.assertShows(PAGE, "differences", page.render(verdicts));
        }
    }

    private static List<Verdict> run(final List<Check> checks, final Path directory)
    {
        final ExecutorService executor = Executors.newFixedThreadPool(CONCURRENT_CHECKS);
        try (ConformanceExchange exchange = new ConformanceExchange(directory))
        {
            final CheckRunner runner = new CheckRunner(exchange, Definitions.read("definitions.txt"));
            final Map<Check, CompletableFuture<Verdict>> verdicts = new HashMap<>();
            checks.stream().filter(Check::isExclusive)
                .forEach((check) -> verdicts.put(check, CompletableFuture.completedFuture(runner.run(check))));
            checks.stream().filter((check) -> !check.isExclusive()).forEach(
                (check) -> verdicts.put(check, CompletableFuture.supplyAsync(() -> runner.run(check), executor)));
            return checks.stream().map((check) -> verdicts.get(check).join()).toList();
        }
        finally
        {
            executor.shutdownNow();
        }
    }

    private static Set<String> without(final Set<String> ids, final Set<String> others)
    {
        final Set<String> rest = new TreeSet<>(ids);
        rest.removeAll(others);
        return rest;
    }
}
