package io.lockstep.json;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/**
 * The settings of every parser and generator. The released formats and limits are the defaults of Jackson 2, so a
 * factory with the defaults of Jackson 3 would write other bytes and accept other input.
 */
public final class JsonFactories
{
    private static final int MAX_NESTING_DEPTH = 1_000;
    private static final int MAX_STRING_LENGTH = 20_000_000;

    private JsonFactories()
    {
    }

    public static JsonFactoryBuilder builder()
    {
        return JsonFactory.builderWithJackson2Defaults()
            .streamReadConstraints(readConstraints().build())
            .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_NESTING_DEPTH).build());
    }

    /** The limits of {@link #builder}, for a parser that changes some of them. */
    public static StreamReadConstraints.Builder readConstraints()
    {
        return StreamReadConstraints.builder().maxNestingDepth(MAX_NESTING_DEPTH).maxStringLength(MAX_STRING_LENGTH);
    }
}
