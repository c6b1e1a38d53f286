package io.lockstep.gateway.fix.order;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a session's commands in the order of its messages. Requests that send one command at once are pipelined. An
 * exclusive request has several steps, so it waits for all earlier requests, and later ones wait for it. Confined to
 * the session's event loop.
 */
final class RequestScheduler
{
    /** Beyond this the session stops reading, so that a burst meets TCP's back pressure instead of busy rejects. */
    private static final int MAX_IN_FLIGHT = 64;

    /** The ClOrdIDs of the new orders in flight. */
    private final List<String> placing = new ArrayList<>();
    private final Runnable onRoom;
    private int inFlight;
    private boolean isExclusive;
    private Runnable waiting;
    private Runnable onIdle;

    RequestScheduler(final Runnable onRoom)
    {
        this.onRoom = onRoom;
    }

    boolean hasRoom()
    {
        return !isExclusive && inFlight < MAX_IN_FLIGHT;
    }

    void onPlacing(final String clientOrderId)
    {
        placing.add(clientOrderId);
    }

    void onPlacingEnd(final String clientOrderId)
    {
        placing.remove(clientOrderId);
    }

    boolean isPlacing(final String clientOrderId)
    {
        return placing.contains(clientOrderId);
    }

    /** Call it only if {@link #hasRoom}. Each request must lead to one later call of {@link #finish}. */
    void submit(final boolean exclusive, final Runnable request)
    {
        isExclusive = exclusive;
        waiting = request;
        if (!exclusive || 0 == inFlight)
        {
            startWaiting();
        }
    }

    private void startWaiting()
    {
        final Runnable request = waiting;
        waiting = null;
        inFlight++;
        request.run();
    }

    void finish()
    {
        final boolean hadRoom = hasRoom();
        inFlight--;
        if (0 == inFlight && null != onIdle)
        {
            onIdle.run();
        }
        else if (0 == inFlight && null != waiting)
        {
            startWaiting();
        }
        else if (0 == inFlight)
        {
            isExclusive = false;
        }
        if (!hadRoom && hasRoom())
        {
            onRoom.run();
        }
    }

    /** Drops the waiting request. Returns whether others are in flight; then the task runs after the last of them. */
    boolean close(final Runnable task)
    {
        waiting = null;
        onIdle = task;
        return 0 != inFlight;
    }
}
