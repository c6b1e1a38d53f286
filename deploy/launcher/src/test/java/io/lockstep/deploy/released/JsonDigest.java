package io.lockstep.deploy.released;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** Stands for a long list in a record, by its length and the SHA-256 of its canonical JSON. */
final class JsonDigest
{
    private static final String SHORT_ESCAPED = "\"\\\b\f\n\r\t";
    private static final String SHORT_ESCAPES = "\"\\bfnrt";

    private JsonDigest()
    {
    }

    static Map<String, Object> of(final List<?> items) throws NoSuchAlgorithmException
    {
        return ofTexts(items.stream().map(JsonDigest::text).toList());
    }

    static Map<String, Object> ofTexts(final List<String> texts) throws NoSuchAlgorithmException
    {
        final byte[] json = ('[' + String.join(", ", texts) + ']').getBytes(US_ASCII);
        return Map.of("count", (long)texts.size(),
            "sha256", HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(json)));
    }

    /** The canonical form has sorted keys, a space after each comma and colon, and only ASCII. */
    static String text(final Object value)
    {
        if (value instanceof Map<?, ?> fields)
        {
            return new TreeMap<>(fields).entrySet().stream()
                .map((field) -> text(field.getKey()) + ": " + text(field.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> items)
        {
            return items.stream().map(JsonDigest::text).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof String string ? quoted(string) : String.valueOf(value);
    }

    private static String quoted(final String string)
    {
        final StringBuilder text = new StringBuilder("\"");
        for (final char c : string.toCharArray())
        {
            final int escape = SHORT_ESCAPED.indexOf(c);
            if (escape >= 0)
            {
                text.append('\\').append(SHORT_ESCAPES.charAt(escape));
            }
            else if (c < ' ' || c > '~')
            {
                text.append("\\u").append(HexFormat.of().toHexDigits(c));
            }
            else
            {
                text.append(c);
            }
        }
        return text.append('"').toString();
    }
}
