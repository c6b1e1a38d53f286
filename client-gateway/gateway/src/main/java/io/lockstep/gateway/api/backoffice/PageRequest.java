package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.JsonWriter;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The paging parameters of a request, and the JSON of its page.
 *
 * @param cursor the numbers of the previous page's {@code next}; all 0 for the first page.
 */
record PageRequest(HttpCall call, int limit, long[] cursor)
{
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;

    /**
     * Reads the paging parameters, which must be the last ones that the route reads. {@code cursorLength} is the count
     * of numbers in its cursor.
     */
    static PageRequest read(final HttpCall call, final int cursorLength)
    {
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_LIMIT, DEFAULT_LIMIT);
        final String text = call.params().optional("cursor");
        call.params().requireAllRead();

        return new PageRequest(call, limit, null == text ? new long[cursorLength] : parse(text, cursorLength));
    }

    private static long[] parse(final String text, final int length)
    {
        final long[] numbers =
            Arrays.stream(text.split("-", -1)).mapToLong((part) -> Decimals.parse(part, 0)).toArray();
        if (length != numbers.length || Arrays.stream(numbers).anyMatch((number) -> number < 0))
        {
            throw badCursor();
        }
        return numbers;
    }

    static ApiException badCursor()
    {
        return ApiErrors.invalid("cursor", "must be the value of next in the previous page");
    }

    static String cursorOf(final long... numbers)
    {
        return Arrays.stream(numbers).mapToObj(Long::toString).collect(Collectors.joining("-"));
    }

    /** Replies with a page of sorted items. One item more than the limit shows that another page follows. */
    <T> void replyFirst(
        final List<T> items,
        final Function<T, String> cursorAfter,
        final String incomplete,
        final BiConsumer<JsonWriter, T> fields)
    {
        final boolean hasMore = items.size() > limit;
        reply(
            hasMore ? items.subList(0, limit) : items, hasMore ? cursorAfter.apply(items.get(limit - 1)) : null,
            incomplete, fields);
    }

    /** Replies with immutable items. {@code next} and {@code incomplete} may be null. */
    <T> void reply(
        final List<T> items, final String next, final String incomplete, final BiConsumer<JsonWriter, T> fields)
    {
        call.render(items.size(), () ->
        {
            final JsonWriter json = new JsonWriter().beginObject().beginArray("items");
            for (final T item : items)
            {
                fields.accept(json.beginObject(), item);
                json.endObject();
            }
            call.reply(json.endArray().field("next", next).field("incomplete", incomplete).endObject());
        });
    }
}
