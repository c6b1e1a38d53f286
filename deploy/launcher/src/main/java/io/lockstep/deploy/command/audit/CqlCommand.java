package io.lockstep.deploy.command.audit;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.TextTable;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.process.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** The {@code cql} command: executes one statement and prints the rows. */
@Command(
    name = "cql",
    sortOptions = false,
    description = "Run one CQL statement and print its rows.",
    footer = {"", "Example: deploy/lockstep cql \"SELECT * FROM trading.settled_trades\""})
public final class CqlCommand extends InstanceCommand
{
    @Parameters(paramLabel = "STATEMENT", description = "The statement, in quotes.")
    private String statement;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "1000",
        description = "Maximum number of rows to print. Default: ${DEFAULT-VALUE}")
    private int limit;

    @Override
    public Integer call()
    {
        final StoreConnector stores = deployment().stores();
        try (CqlSession session = stores.openCql())
        {
            print(PagedRowReader.await(session.executeAsync(statement)), out());
            return 0;
        }
        catch (final AllNodesFailedException ex)
        {
            throw stores.cqlFailure(ex);
        }
        catch (final DriverException ex)
        {
            throw new CommandFailure("the store rejected the statement: " + ex.getMessage(), ex);
        }
    }

    private void print(final AsyncResultSet first, final PrintWriter out)
    {
        final List<String> headings = new ArrayList<>();
        for (final ColumnDefinition column : first.getColumnDefinitions())
        {
            headings.add(column.getName().asInternal());
        }
        if (headings.isEmpty())
        {
            out.println("ok");
            out.flush();
            return;
        }
        final TextTable table = new TextTable(headings);
        int count = 0;
        boolean more = false;
        for (final Row row : PagedRowReader.rows(first, limit < 0 ? Long.MAX_VALUE : limit + 1L))
        {
            if (count == limit)
            {
                more = true;
                break;
            }
            final List<String> cells = new ArrayList<>();
            for (int i = 0; i < headings.size(); i++)
            {
                cells.add(format(row, i));
            }
            table.add(cells);
            count++;
        }
        table.print(out);
        out.println("(" + count + (1 == count ? " row" : " rows") + (more ? ", there are more: see --limit)" : ")"));
        out.flush();
    }

    private static String format(final Row row, final int column)
    {
        final Object value = row.getObject(column);
        if (null == value || value instanceof String)
        {
            return String.valueOf(value);
        }
        return row.codecRegistry().codecFor(row.getType(column)).format(value);
    }
}
