package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;

/** The stores that the bridge writes to. */
public enum Store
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

    public String process()
    {
        return process;
    }

    /** The name of the bridge's sink for this store. */
    public String sink()
    {
        return sink;
    }
}
