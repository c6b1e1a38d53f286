package io.lockstep.deploy.command.bots;

import io.lockstep.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.PrintWriter;
import java.io.StringWriter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BadDayPrinterTest
{
    @ParameterizedTest
    @CsvSource({
        "0, 0, 0, 0, 0, 2, NO VERDICT",
        "1, 0, 0, 0, 0, 0, PASSED",
        "1, 0, 0, 0, 1, 0, orders possibly doubled: 1",
        "1, 1, 0, 0, 0, 1, 1.500 s  the evidence",
        "1, 3, 0, 0, 0, 1, and 2 more",
        "1, 0, 1, 0, 0, 1, orders forgotten: 1",
        "1, 0, 0, 4, 0, 1, FAILED: 4 mistakes"})
    void shouldFailOnAMistakeAndPassOnlyAfterAFault(
        final int injected,
        final int doubled,
        final int forgotten,
        final int banned,
        final int doubted,
        final int exitCode,
        final String text)
    {
        final String report = """
            {"startTime":1000,"injectedCounts":{"429":%d},"findingCounts":{"DOUBLED_ORDER":%d,"FORGOTTEN_ORDER":%d,
            "REQUEST_DURING_BAN":%d,"POSSIBLY_DOUBLED_ORDER":%d},"findings":[%s]}""".formatted(
            injected, doubled, forgotten, banned, doubted,
            0 == doubled ? "" : "{\"kind\":\"DOUBLED_ORDER\",\"time\":2500,\"count\":1,\"evidence\":\"the evidence\"}");
        final StringWriter out = new StringWriter();
        final BadDayPrinter printer = new BadDayPrinter(Json.asObject(Json.parse(report)), new PrintWriter(out));
        printer.printReport();
        assertEquals(exitCode, printer.exitCode());
        assertTrue(out.toString().contains(text), out.toString());
    }
}
