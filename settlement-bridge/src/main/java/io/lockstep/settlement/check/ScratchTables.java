package io.lockstep.settlement.check;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.lockstep.settlement.cql.CqlSchema;
import io.lockstep.settlement.cql.DdlRunner;
import io.lockstep.settlement.cql.KeyspaceProvisioner;
import io.lockstep.settlement.cql.TableDefinition;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * A disposable copy of the schema in a keyspace of its own. The bridge's documented permissions do not allow creating a
 * keyspace, so for such a user the copy uses prefixed tables in the bridge's keyspace. A shutdown hook may call {@link
 * #remove()} while another thread creates tables.
 */
final class ScratchTables
{
    private final SettlementConfiguration configuration;
    private final DdlRunner changes;
    private final KeyspaceProvisioner keyspaces;
    private final String runName;
    private final Deque<String> drops = new ArrayDeque<>();
    private String keyspace;
    private String prefix = "";
    private volatile boolean isRemoved;

    ScratchTables(
        final CqlSession session,
        final DdlRunner changes,
        final SettlementConfiguration configuration,
        final String runId)
    {
        this.configuration = configuration;
        this.changes = changes;
        this.keyspaces = new KeyspaceProvisioner(session, changes, configuration);
        this.runName = "lockstep_check_" + runId;
    }

    synchronized String createKeyspace()
    {
        // Register the DROP first: a CREATE that times out may still be applied.
        drops.push("DROP KEYSPACE IF EXISTS " + runName);
        try
        {
            keyspace = runName;
            return keyspaces.create(runName);
        }
        catch (final UnauthorizedException ex)
        {
            drops.pop();
            keyspace = configuration.cqlKeyspace();
            prefix = runName + '_';
            CheckReport.require(keyspaces.exists(keyspace), "keyspace " + keyspace + " does not exist, and this user " +
                "may not create one: create it, and GRANT ALL PERMISSIONS ON KEYSPACE " + keyspace + " to the user");
            return "this user may not create one, so the checks use tables " + name("*");
        }
    }

    String keyspace()
    {
        return keyspace;
    }

    String name(final String table)
    {
        return keyspace + '.' + prefix + table;
    }

    String createTables()
    {
        final List<TableDefinition> tables = CqlSchema.tables(configuration);
        for (final TableDefinition table : tables)
        {
            create(name(table.name()), table.statementAs(name(table.name())));
        }
        changes.awaitOnEveryNode((node) -> changes.columns(node, keyspace).keySet()
            .containsAll(tables.stream().map((table) -> prefix + table.name()).toList()));
        return tables.size() + " created, with schema agreement after each";
    }

    String addColumn()
    {
        changes.run("ALTER TABLE " + name("skipped_events") + " ADD (added bigint)");
        changes.awaitOnEveryNode((node) ->
            changes.columns(node, keyspace).getOrDefault(prefix + "skipped_events", Set.of()).contains("added"));
        return "a column was added, as by an upgrade";
    }

    private synchronized void create(final String table, final String statement)
    {
        CheckReport.require(!isRemoved, "interrupted");
        final boolean needsDrop = !prefix.isEmpty();
        if (needsDrop)
        {
            drops.push("DROP TABLE IF EXISTS " + table);
        }
        try
        {
            changes.run(statement);
        }
        catch (final UnauthorizedException ex)
        {
            if (needsDrop)
            {
                drops.pop();
            }
            throw ex;
        }
    }

    String remove()
    {
        isRemoved = true;
        synchronized (this)
        {
            final int count = drops.size();
            try
            {
                for (; !drops.isEmpty(); drops.pop())
                {
                    changes.run(drops.peek());
                }
            }
            catch (final RuntimeException ex)
            {
                final String left = String.join("; ", drops);
                drops.clear();
                throw new CheckFailedException(ex.getMessage() + "; left to do: " + left);
            }
            return count + " dropped";
        }
    }
}
