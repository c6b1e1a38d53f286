package io.lockstep.node.tuning;

import java.util.List;
import java.util.stream.Stream;

/** Selects the threads on which the media driver and the archive run. */
public enum Threading
{
    /** One thread for the media driver, and one for the archive. */
    SHARED("media-driver", "archive"),
    /** Three threads for each, so that a replay or a new stream never delays the log. */
    DEDICATED("media-driver", "sender", "receiver", "archive", "recorder", "replayer");

    private final List<String> threadNames;

    Threading(final String... names)
    {
        threadNames = Stream.concat(Stream.of(names), Stream.of("consensus-module", "exchange-service")).toList();
    }

    /** The names of the node's agent threads. */
    public List<String> threadNames()
    {
        return threadNames;
    }
}
