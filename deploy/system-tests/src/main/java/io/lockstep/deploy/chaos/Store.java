package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;

/** The stores that the bridge writes to. */
enum Store
{
    KAFKA(Instance.KAFKA, "kafka"),
    DATABASE(Instance.CASSANDRA, "cql");

    private final String process;
    private final String sink;

    Store(final String process, final String sink)
    {
        this.process = process;
        this.sink = sink;
    }

    String process()
    {
        return process;
    }

    /** The name of the bridge's sink for this store. */
    String sink()
    {
        return sink;
    }
}
