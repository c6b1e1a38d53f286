package io.lockstep.benchmarks.cluster;

/** A flow, and the number of its orders between two polls of the client. */
record CountCase(OrderFlow flow, int gathered)
{
    /** The name of one of its figures in the budgets. */
    String key(final CountFigure figure)
    {
        return flow + "." + gathered + '.' + figure.key();
    }

    @Override
    public String toString()
    {
        return flow + ", " + gathered + " gathered";
    }
}
