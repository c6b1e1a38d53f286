package io.lockstep.gateway.conformance;

import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** An expectation of the fields, types and values of a JSON document. {@code README.md} has the syntax. */
final class JsonPattern
{
    private static final String DECIMAL = "-?\\d+(\\.\\d+)?";
    private static final Map<String, Predicate<JsonNode>> KEYWORDS = Map.of(
        "any", (node) -> !node.isMissingNode(),
        "absent", JsonNode::isMissingNode,
        "null", JsonNode::isNull,
        "int", JsonNode::isIntegralNumber,
        "bool", JsonNode::isBoolean,
        "str", (node) -> node.isString() && !node.asString().isEmpty(),
        "dec", JsonPattern::isDecimal,
        "ms", (node) -> node.isIntegralNumber() && 13 == node.asString().length(),
        "us", (node) -> node.isIntegralNumber() && 16 == node.asString().length());

    private record Elements(List<Object> patterns)
    {
    }

    private record Fields(Map<String, Object> patterns)
    {
    }

    private final String text;
    private final Map<String, String> shapes;
    private final Object root;
    private int position;

    JsonPattern(final String text, final Map<String, String> shapes)
    {
        this.text = text.strip() + '\n';
        this.shapes = shapes;
        root = parseValue();
        if (position != this.text.length() - 1)
        {
            throw new IllegalArgumentException("text after the pattern: " + text);
        }
    }

    /**
     * Compares a document with this pattern.
     *
     * @param variables gains the variables that the pattern binds, if it matches.
     * @return one line for each mismatch.
     */
    List<String> mismatches(final JsonNode document, final Map<String, String> variables)
    {
        return attempt(root, document, variables);
    }

    private static List<String> attempt(final Object pattern, final JsonNode node, final Map<String, String> variables)
    {
        final Map<String, String> bound = new HashMap<>(variables);
        final List<String> mismatches = new ArrayList<>();
        match(pattern, node, "", bound, mismatches);
        if (mismatches.isEmpty())
        {
            variables.putAll(bound);
        }
        return mismatches;
    }

    private static void match(
        final Object pattern, final JsonNode node, final String path, final Map<String, String> variables,
        final List<String> mismatches)
    {
        if (pattern instanceof Fields fields && node.isObject())
        {
            fields.patterns().forEach(
                (name, field) -> match(field, node.path(name), path + '.' + name, variables, mismatches));
        }
        else if (pattern instanceof Elements elements && node.isArray())
        {
            matchElements(elements.patterns(), node, path, variables, mismatches);
        }
        else if (!(pattern instanceof String word && matchesWord(word, node, variables)))
        {
            final Object expected = pattern instanceof String word ? variables.getOrDefault(word, word) :
                pattern instanceof Fields ? "an object" : "an array";
            mismatches.add(path + " is " + (node.isMissingNode() ? "absent" : node) + ", not " + expected);
        }
    }

    private static void matchElements(
        final List<Object> patterns, final JsonNode array, final String path, final Map<String, String> variables,
        final List<String> mismatches)
    {
        final Object first = patterns.isEmpty() ? null : patterns.get(0);
        if ("has".equals(first) || "lacks".equals(first))
        {
            for (int i = 1; i < patterns.size(); i++)
            {
                final Object pattern = patterns.get(i);
                if ("has".equals(first) != IntStream.range(0, array.size())
                    .anyMatch((index) -> attempt(pattern, array.get(index), variables).isEmpty()))
                {
                    mismatches.add(path + " fails item " + i + " of '" + first + "'");
                }
            }
        }
        else if ("each".equals(first) ? array.isEmpty() : patterns.size() != array.size())
        {
            mismatches.add(path + " has " + array.size() + " elements");
        }
        else
        {
            for (int i = 0; i < array.size(); i++)
            {
                final Object pattern = patterns.get("each".equals(first) ? 1 : i);
                match(pattern, array.get(i), path + '[' + i + ']', variables, mismatches);
            }
        }
    }

    private static boolean matchesWord(final String word, final JsonNode node, final Map<String, String> variables)
    {
        if (KEYWORDS.containsKey(word))
        {
            return KEYWORDS.get(word).test(node);
        }
        if (!node.isValueNode() || node.isNull())
        {
            return false;
        }
        if (word.startsWith("!"))
        {
            return !matchesWord(word.substring(1), node, variables);
        }
        if (word.startsWith("$"))
        {
            return node.asString().equals(variables.computeIfAbsent(word, (name) -> node.asString()));
        }
        if (word.matches("-?\\d+|true|false"))
        {
            return !node.isString() && node.asString().equals(word);
        }
        if (word.matches(DECIMAL))
        {
            return isDecimal(node) && 0 == new BigDecimal(word).compareTo(new BigDecimal(node.asString()));
        }
        return node.isString() && node.asString().equals(word.replaceAll("^\"|\"$", ""));
    }

    private static boolean isDecimal(final JsonNode node)
    {
        return node.isString() && node.asString().matches(DECIMAL);
    }

    private Object parseValue()
    {
        final int start = position;
        if (take('{'))
        {
            return parseFields(new LinkedHashMap<>());
        }
        if (take('['))
        {
            final List<Object> elements = new ArrayList<>();
            while (hasItemBefore(']'))
            {
                elements.add(parseValue());
            }
            return new Elements(elements);
        }
        if (take('@'))
        {
            final String name = readUntil(" {]}\n");
            if (!shapes.containsKey(name))
            {
                throw new IllegalArgumentException("unknown shape @" + name);
            }
            final Object shape = new JsonPattern(shapes.get(name), shapes).root;
            return take('{') ? parseFields(((Fields)shape).patterns()) : shape;
        }
        if (take('"'))
        {
            position = text.indexOf('"', position) + 1;
            return text.substring(start, position);
        }
        return readUntil(" ]}\n");
    }

    private Fields parseFields(final Map<String, Object> fields)
    {
        while (hasItemBefore('}'))
        {
            final String name = readUntil(":");
            take(':');
            fields.put(name, parseValue());
        }
        return new Fields(fields);
    }

    private boolean hasItemBefore(final char end)
    {
        while (' ' == text.charAt(position))
        {
            position++;
        }
        return !take(end);
    }

    private String readUntil(final String delimiters)
    {
        final int start = position;
        while (position < text.length() - 1 && delimiters.indexOf(text.charAt(position)) < 0)
        {
            position++;
        }
        if (start == position)
        {
            throw new IllegalArgumentException("malformed pattern at column " + start + ": " + text.strip());
        }
        return text.substring(start, position);
    }

    private boolean take(final char expected)
    {
        final boolean isNext = expected == text.charAt(position);
        position += isNext ? 1 : 0;
        return isNext;
    }
}
