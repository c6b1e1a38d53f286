package io.lockstep.gateway.feed;

/** Whether a feed's books are up to date with the exchange. Only a live feed sends heartbeats and snapshots. */
enum FeedState
{
    /** It replays events, or the exchange has none yet. */
    CATCHING_UP,
    LIVE,
    /** It has no session with a leader, or no node sends it events. */
    CUT_OFF,
    /** It cannot continue, and the process exits. */
    FAILED
}
