package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.util.UncheckedIo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import static io.lockstep.settlement.cql.SecuredStore.ADMIN;
import static io.lockstep.settlement.cql.SecuredStore.BRIDGE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs every CQL statement that any Markdown page of the repository prints. */
@Tag("system")
@Tag("slow")
@Timeout(300)
class ManualStatementsTest
{
    private static final String KEYSPACE = "printed";
    /** From the start of a line, a code span or a shell argument, to its end or to a semicolon. */
    private static final Pattern STATEMENT = Pattern.compile("(?m)(?:^ *|[`\"]|; +)((?:SELECT|INSERT|UPDATE|" +
        "DELETE(?! /)|TRUNCATE|CREATE|ALTER|DROP|GRANT|REVOKE|LIST|USE|BEGIN(?= \\w* ?BATCH)) [^`\";]+)");

    /** Two words, or an ellipsis, only name a kind of statement. */
    private static List<String> statementsIn(final String page)
    {
        return STATEMENT.matcher(page).results().map((match) -> match.group(1).strip().replaceAll("\\s+", " "))
            .filter((text) -> text.split(" ").length > 2 && !text.contains("\u2026")).toList();
    }

    private static List<String> allStatements() throws IOException
    {
        final List<Path> pages = new ArrayList<>();
        Files.walkFileTree(Path.of(".."), new SimpleFileVisitor<>()
        {
            @Override
            public FileVisitResult preVisitDirectory(final Path dir, final BasicFileAttributes attributes)
            {
                return dir.getFileName().toString().matches("target|node_modules|\\.\\w.*") ?
                    FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes)
            {
                pages.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return pages.stream().filter((file) -> file.toString().endsWith(".md")).sorted()
            .flatMap((page) -> statementsIn(UncheckedIo.get(() -> Files.readString(page))).stream()).toList();
    }

    @Test
    void shouldFindStatementsInBlocksSpansAndCommands()
    {
        assertEquals(List.of("DROP TABLE a.b", "GRANT c TO d", "SELECT e FROM f", "SELECT g FROM h"), statementsIn(
            "```\nDROP TABLE\n  a.b; GRANT c TO d;\nlockstep cql \"SELECT e FROM f\"\n```\n" +
            "| `SELECT g FROM h` | `ALTER TABLE` | `SELECT \u2026 FROM i` | `DELETE /api/v3/order x` |"));
    }

    @Test
    void shouldRunEveryStatement() throws Exception
    {
        final SecuredStore store = SecuredStore.get();
        store.createKeyspace(KEYSPACE);
        try (CqlSink sink =
            new CqlSink(store.direct(BRIDGE, KEYSPACE, "cql.tables.keep", "compact"), new SinkStatus(), "test"))
        {
            sink.open();
        }
        final List<String> statements = allStatements();
        for (final String kind : List.of("CREATE KEYSPACE ", "GRANT ", "SELECT "))
        {
            assertTrue(statements.stream().anyMatch((text) -> text.startsWith(kind)), kind + "is not in " + statements);
        }
        try (ScyllaProxy proxy = store.proxy(new ScyllaDialect(ScyllaDialect.Release.V2025_3));
            CqlSession session = CqlSessions.open(store.through(proxy, ADMIN, KEYSPACE)))
        {
            for (int i = 0; i < statements.size(); i++)
            {
                final String statement = forTestStore(statements.get(i), i);
                assertDoesNotThrow(() -> session.execute(
                    SimpleStatement.newInstance(statement).setTimeout(CqlSessions.DDL_TIMEOUT)), statement);
            }
        }
    }

    /** The test's store has one node, and a Cassandra lacks ScyllaDB's table of versions. */
    private static String forTestStore(final String statement, final int index)
    {
        final String keyspace = statement.startsWith("CREATE KEYSPACE") ? KEYSPACE + index : KEYSPACE;
        return statement.replaceAll("\\btrading\\b", keyspace).replace("':3", "':1")
            .replace("system.versions", ScyllaCommand.isSet() ? "system.versions" : "system.local");
    }
}
