package io.lockstep.settlement.loss;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CorrectionCopyReaderTest
{
    private static final String FIRST = "1.1,40,DEPOSIT,1001,BTC,1.50000000,007,asset=1 amount=150000000";
    private static final String DELETED = "1.2,41,DEPOSIT,1002,BTC,2.00000000,b,asset=1 amount=200000000";
    private static final String TENTH = "1.10,49,SUSPEND,1234567890123456,,,,";
    private static final String KEPT = String.join("\n", Correction.HEADER, FIRST, TENTH, "");

    @TempDir
    private Path directory;

    private Set<String> read(final String text, final Charset charset) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("corrections.csv"), text, charset);
        return new CorrectionCopyReader(file, Set.of(Correction.HEADER, FIRST, DELETED, TENTH)).keptIds();
    }

    private void assertRejected(final String text, final String cause)
    {
        final String message = assertThrows(LossException.class, () -> read(text, StandardCharsets.UTF_8)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void shouldFindTheSameLinesHoweverTheFileWasSaved() throws IOException
    {
        final String semicolons = KEPT.replace(',', ';');
        for (final String text : List.of(
            KEPT, "\uFEFF" + KEPT, KEPT.replace("\n", "\r\n"), KEPT.replace('\n', '\r'), semicolons,
            "sep=;\n" + semicolons + ";;;;;;;\n", KEPT.replace(',', '\t'), KEPT.replace(",", ", "),
            KEPT.replaceAll("[^,\n]+", "\"$0\""), KEPT.replaceAll(".+", "\"$0\""), KEPT.replace("\n", ",,\n"),
            KEPT.replace(",,,,", ""), semicolons.replace("1.50000000", "1,5").replace("1.10;", "1.1;")))
        {
            for (final Charset charset : List.of(
                StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE))
            {
                assertEquals(Set.of("1.1", "1.10"), read(text, charset), charset + text);
            }
        }
    }

    @Test
    void shouldNameTheValueThatWasChanged()
    {
        assertRejected(KEPT.replace("1.50000000", "1.4"), "line 2: amount must be \"1.50000000\", not \"1.4\"");
        assertRejected(KEPT.replace("007", "7"), "line 2: transfer_id must be \"007\", not \"7\"");
        assertRejected(KEPT.replace("1234567890123456", "1.23457E+15"), "line 3: account_id must be");
        assertRejected(KEPT.replace("1.1,", "01-Jan,"), "line 2: id must be that of a line of proposed.csv");
        assertRejected(KEPT.replace(",,,,", ",,,,,checked"), "line 3: column 9 must be \"\", not \"checked\"");
        assertRejected(KEPT.replace("id,event_seq", "event_seq,id"), "but begins with: event_seq,id");
        assertRejected("", "but is empty");
        assertRejected("PK\u0003\u0004\u0000\u0000", "is not text");
    }
}
