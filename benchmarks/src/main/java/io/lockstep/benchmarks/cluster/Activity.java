package io.lockstep.benchmarks.cluster;

/** An interval in which a thread did something that can delay an order. */
record Activity(Cause cause, ThreadName thread, long beginNs, long endNs)
{
    /**
     * @param process {@code client}, {@code leader} or {@code follower}.
     * @param kernelId tells apart the threads of the two followers.
     */
    record ThreadName(String process, String name, long kernelId)
    {
        @Override
        public String toString()
        {
            return process + ' ' + name;
        }
    }

    long overlapNs(final long fromNs, final long toNs)
    {
        return Math.max(0, Math.min(endNs, toNs) - Math.max(beginNs, fromNs));
    }
}
