package io.lockstep.settlement.cql;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One CREATE TABLE statement of the schema file.
 *
 * @param name      without the keyspace.
 * @param types     of the columns by name, in the file's order.
 * @param statement that creates the table.
 */
public record TableDefinition(String name, Map<String, String> types, String statement)
{
    private static final Pattern NAME = Pattern.compile("CREATE TABLE IF NOT EXISTS \\w+\\.(\\w+) \\(");
    private static final Pattern COLUMN = Pattern.compile("(?m)^ +([a-z_]+) ([a-z]+)(?: PRIMARY KEY)?,?$");

    static TableDefinition parse(final String statement)
    {
        final Matcher name = NAME.matcher(statement);
        if (!name.lookingAt())
        {
            throw new IllegalArgumentException("not a CREATE TABLE statement: " + statement);
        }
        final Map<String, String> types = new LinkedHashMap<>();
        COLUMN.matcher(statement).results().forEach((column) -> types.put(column.group(1), column.group(2)));
        return new TableDefinition(name.group(1), types, statement);
    }

    /** Returns the statement that creates a copy of the table under another qualified name. */
    public String statementAs(final String qualifiedName)
    {
        return NAME.matcher(statement).replaceFirst("CREATE TABLE IF NOT EXISTS " + qualifiedName + " (");
    }
}
