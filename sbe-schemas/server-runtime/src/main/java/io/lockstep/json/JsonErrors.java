package io.lockstep.json;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.io.ContentReference;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates Jackson's unchecked exceptions for callers and for users. Stateless. */
public final class JsonErrors
{
    private static final Pattern DUPLICATE = Pattern.compile("(?s)Duplicate Object property \"(.*)\"");
    private static final String UNKNOWN_START = "byte offset: #UNKNOWN])";

    private JsonErrors()
    {
    }

    /** Returns the I/O error that Jackson has wrapped, or else an exception whose cause is the parse error. */
    public static IOException checked(final JacksonException ex)
    {
        return ex instanceof JacksonIOException io ? io.getCause() : new IOException(ex.getMessage(), ex);
    }

    /**
     * Returns the message without the location that Jackson appends. Responses and Kafka records quote it, so the usual
     * errors keep their released wording, which is that of Jackson 2.
     */
    public static String describe(final JacksonException ex)
    {
        if (ex instanceof JacksonIOException io)
        {
            return io.getCause().getMessage();
        }
        final Matcher duplicate = DUPLICATE.matcher(ex.getOriginalMessage());
        if (duplicate.matches())
        {
            return "Duplicate field '" + duplicate.group(1) + "'";
        }
        return withStart(ex)
            .replace("property name", "field name")
            .replace("in PROPERTY_NAME", "in FIELD_NAME")
            .replace("Unrecognized property", "Unrecognized field");
    }

    /** Jackson knows the line and column at which an unclosed object or array starts, but does not print them. */
    private static String withStart(final JacksonException ex)
    {
        if (ex.getOriginalMessage().endsWith(UNKNOWN_START) && ex.processor() instanceof JsonParser parser)
        {
            final TokenStreamLocation start = parser.streamReadContext().startLocation(ContentReference.unknown());
            return ex.getOriginalMessage().replace(
                UNKNOWN_START, "line: " + start.getLineNr() + ", column: " + start.getColumnNr() + "])");
        }
        return ex.getOriginalMessage();
    }
}
