package io.lockstep.gateway.feed;

/**
 * The state of a feed at one moment.
 *
 * @param node the node whose events it reads; -1 for none.
 * @param sequence of the last increment.
 * @param orderCount the orders in its books.
 */
record FeedStatus(FeedState state, int node, long eventSeq, long sessionId, long sequence, int orderCount)
{
    static final FeedStatus STARTING = new FeedStatus(FeedState.CATCHING_UP, -1, 0, 0, 0, 0);

    /** Null if the feed is ready. */
    String notReadyReason()
    {
        return switch (state)
        {
            case CATCHING_UP -> "catching up, at event " + eventSeq;
            case LIVE -> null;
            case CUT_OFF -> "no connection to a cluster with a leader";
            case FAILED -> "stopped at event " + eventSeq + "; see the log";
        };
    }
}
