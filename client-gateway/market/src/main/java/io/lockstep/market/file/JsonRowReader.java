package io.lockstep.market.file;

import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import org.agrona.CloseHelper;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Streams the rows of a JSON text. Each row is an array or an object. The text has one row on each line, or an array
 * of rows. That array may be nested in objects, as in an API's response. If the rows are objects, the keys of the
 * first one are returned as the header, in row 0. Single-threaded.
 */
final class JsonRowReader implements TextRowReader
{
    private static final int MAX_CELLS = 1_000;
    private static final int MIN_CELLS = 3;
    private static final JsonFactory FACTORY = JsonFactories.builder()
        // Python writes NaN.
        .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
        .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
        .streamReadConstraints(JsonFactories.readConstraints().maxStringLength(MAX_RECORD_CHARS).build())
        .build();

    private final TextSource source;
    private final JsonParser parser;
    private final Queue<TextRow> ready = new ArrayDeque<>();
    /** The plain fields of the top-level object, which is a row unless it holds an array of rows. */
    private final Map<String, String> rootFields = new LinkedHashMap<>();
    private List<String> header;
    /** The key of the array of rows; empty at the top level, and null before it is found. */
    private String rowsKey;
    private boolean isInRows;
    private long rowCount;

    JsonRowReader(final TextSource source)
    {
        this.source = source;
        try
        {
            parser = FACTORY.createParser(ObjectReadContext.empty(), source.open());
        }
        catch (final IOException ex)
        {
            throw TextSource.unreadable(source.name(), ex);
        }
    }

    @Override
    public TextRow next()
    {
        try
        {
            while (ready.isEmpty() && null != parser.nextToken())
            {
                if (isInRows)
                {
                    readElement();
                }
                else
                {
                    readWrapper();
                }
            }
            return ready.poll();
        }
        catch (final JacksonIOException ex)
        {
            throw TextSource.unreadable(source.name(), ex.getCause());
        }
        catch (final JacksonException ex)
        {
            throw source.failure(rowCount + 1, ex instanceof UnexpectedEndOfInputException ?
                "the JSON text is truncated" : "is not valid JSON: " + TextRow.printable(JsonErrors.describe(ex)));
        }
    }

    private void readElement()
    {
        switch (parser.currentToken())
        {
            case END_ARRAY -> isInRows = false;
            case START_OBJECT -> addObject(readObject());
            case START_ARRAY ->
            {
                parser.nextToken();
                addRow(readRestOfArray());
            }
            default -> addRow(List.of(parser.getString()));
        }
    }

    private void readWrapper()
    {
        final JsonToken token = parser.currentToken();
        if (JsonToken.START_ARRAY == token)
        {
            readArray(null == parser.currentName() ? "" : parser.currentName());
        }
        else if (JsonToken.END_OBJECT == token && parser.streamReadContext().inRoot())
        {
            if (null == rowsKey && (rowCount > 0 || rootFields.size() >= MIN_CELLS))
            {
                addObject(rootFields);
            }
            rootFields.clear();
        }
        else if (token.isScalarValue() && 1 == parser.streamReadContext().getNestingDepth())
        {
            rootFields.put(parser.currentName(), value());
            requireNarrow(rootFields.size());
        }
    }

    private void readArray(final String key)
    {
        if (parser.nextToken().isStructStart())
        {
            if (null != rowsKey && !rowsKey.equals(key))
            {
                throw source.failure(rowCount + 1, TextRow.quote(key) + " is a second array of rows, after " +
                    TextRow.quote(rowsKey) + "; save each in a file of its own");
            }
            rowsKey = key;
            isInRows = true;
            readElement();
        }
        else if ("columns".equals(key) && 0 == rowCount)
        {
            // pandas writes this with orient="split".
            ready.add(TextRow.of(0, readRestOfArray(), false));
        }
        else if (key.isEmpty())
        {
            addRow(readRestOfArray());
        }
        else
        {
            while (JsonToken.END_ARRAY != parser.currentToken())
            {
                parser.skipChildren().nextToken();
            }
        }
    }

    private List<String> readRestOfArray()
    {
        final List<String> cells = new ArrayList<>();
        for (; JsonToken.END_ARRAY != parser.currentToken(); parser.nextToken())
        {
            cells.add(value());
            requireNarrow(cells.size());
        }
        return cells;
    }

    private Map<String, String> readObject()
    {
        final Map<String, String> fields = new LinkedHashMap<>();
        for (String key = parser.nextName(); null != key; key = parser.nextName())
        {
            parser.nextToken();
            fields.put(key, value());
            requireNarrow(fields.size());
        }
        return fields;
    }

    /** A number keeps its digits, because it is never converted to a double. */
    private String value()
    {
        if (parser.currentToken().isStructStart())
        {
            parser.skipChildren();
            return "[nested]";
        }
        return parser.getString();
    }

    private void requireNarrow(final int cellCount)
    {
        if (cellCount > MAX_CELLS)
        {
            throw source.failure(rowCount + 1, "has more than " + MAX_CELLS + " values");
        }
    }

    private void addObject(final Map<String, String> fields)
    {
        if (null == header)
        {
            header = List.copyOf(fields.keySet());
            ready.add(TextRow.of(0, header, false));
        }
        addRow(header.stream().map((key) -> fields.getOrDefault(key, "")).toList());
    }

    private void addRow(final List<String> cells)
    {
        final TextRow row = TextRow.of(++rowCount, cells, false);
        if (!row.cells().isEmpty())
        {
            ready.add(row);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(parser);
    }
}
