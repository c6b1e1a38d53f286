package io.lockstep.projection.feed;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.EventDispatcher;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.LinkedOrders;
import io.lockstep.projection.OrderProjection;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.SiteChange;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.feed.PacketKind;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Turns events into the packets of the public feed. The packets are a function of the events, so two translators send
 * the same bytes. After an exception from {@link #onEvent} it must be discarded. Not thread-safe.
 * <p>
 * A session begins at genesis, at each restore, and at a start from a node's snapshot. Its id is the cluster time of
 * that moment. Its sequence and its public order ids count from 1.
 */
public final class FeedTranslator
{
    /** The version of the saved state. Increment it with every change of the layout, and keep reading the older. */
    private static final int FORMAT = 1;

    private final LinkedOrders openOrders = new LinkedOrders();
    private final PublicBooks books = new PublicBooks();
    private final PacketWriter packets;
    private final BookPublisher publisher;
    private final OrderProjection projection;
    private ReferenceData referenceData = ReferenceData.EMPTY;
    private long lastEventSeq;
    private boolean isBetweenCommands = true;

    /** A translator that expects event 1. */
    public FeedTranslator(final PacketSink increments)
    {
        packets = new PacketWriter(PacketKind.INCREMENT, increments);
        publisher = new BookPublisher(openOrders, books, packets);
        projection = new OrderProjection(publisher);
    }

    /**
     * Starts from the state in a node's snapshot. The public ids of earlier sessions are unknown, so a new one begins.
     * Translators that start from the same snapshot agree on it.
     *
     * @param eventSeq of the last event before the snapshot.
     * @param timeNs the snapshot's cluster time.
     * @param orders all open orders, those of each price level in queue order. They are copied.
     */
    public static FeedTranslator startAfter(
        final long eventSeq,
        final long timeNs,
        final ReferenceData referenceData,
        final Iterable<OrderView> orders,
        final PacketSink increments)
    {
        final FeedTranslator translator = new FeedTranslator(increments);
        translator.lastEventSeq = eventSeq;
        translator.referenceData = referenceData;
        for (final OrderView order : orders)
        {
            final OrderView copy = new OrderView(order.terms(), order.progress());
            translator.restore(copy);
            if (copy.displayedQuantity() > 0)
            {
                translator.books.add(copy, false);
            }
        }
        // Add 1 ns to get a distinct session id. The last command may itself have begun a session at this time, with a
        // higher sequence.
        translator.beginSession(timeNs + 1);

        return translator;
    }

    /**
     * Continues from what {@link #save} wrote, in the same session and with the same bytes.
     *
     * @throws IOException if the state is cut short or has an unknown format. The caller detects other damage.
     */
    public static FeedTranslator load(final DataInput in, final PacketSink increments) throws IOException
    {
        final int format = in.readInt();
        if (FORMAT != format)
        {
            throw new IOException("feed state has format " + format + ", but this version reads format " + FORMAT);
        }

        final FeedTranslator translator = new FeedTranslator(increments);
        translator.lastEventSeq = in.readLong();
        translator.packets.position(in.readLong(), in.readLong(), in.readLong());
        translator.referenceData = FeedStateCodec.readReferenceData(in);
        for (int left = in.readInt(); left > 0; left--)
        {
            translator.restore(FeedStateCodec.readOrder(in));
        }
        FeedStateCodec.readBooks(in, translator.books, translator.projection);

        return translator;
    }

    /** Writes the whole state, between commands. It is private: it has accounts, stops and hidden quantities. */
    public void save(final DataOutput out) throws IOException
    {
        requireBetweenCommands();
        out.writeInt(FORMAT);
        out.writeLong(lastEventSeq);
        out.writeLong(packets.sessionId());
        out.writeLong(packets.sequence());
        out.writeLong(packets.timeNs());
        FeedStateCodec.write(out, referenceData);
        out.writeInt(openOrders.size());
        for (OrderView order = openOrders.first(); null != order; order = LinkedOrders.next(order))
        {
            FeedStateCodec.write(out, order);
        }
        FeedStateCodec.write(out, books);
    }

    /** Applies the next event. A command's last packet is sent with its last event. */
    public void onEvent(final EventView event)
    {
        final EventHeaderDecoder header = event.requireKnownOrSkippable().header();
        if (header.eventSeq() != lastEventSeq + 1)
        {
            throw new IllegalArgumentException("eventSeq must be " + (lastEventSeq + 1) + ": " + header.eventSeq());
        }

        final long timeNs = header.clusterTimeNs();
        lastEventSeq++;
        isBetweenCommands = 0 != header.lastOfCommand();
        packets.commandTimeNs(timeNs);
        if (isOfMarkets(event))
        {
            onMarketEvent(event, timeNs);
        }
        else
        {
            EventDispatcher.dispatch(event, projection);
        }

        if (isBetweenCommands)
        {
            publisher.publishHeldBack();
            packets.end();
        }
    }

    /** Sends one packet that repeats the session and the latest sequence. */
    public void heartbeat(final PacketSink sink)
    {
        packets.fork(PacketKind.HEARTBEAT, sink).end();
    }

    /** Sends all chunks of a snapshot of the public books, between commands. */
    public void snapshot(final PacketSink sink)
    {
        requireBetweenCommands();
        final PacketWriter chunks = packets.fork(PacketKind.SNAPSHOT, sink);
        chunks.exchangeStatus(isOpen());
        for (final Instrument instrument : referenceData.instruments())
        {
            chunks.instrument(instrument);
            books.forEach(instrument.instrumentId(), (shown) -> chunks.orderAdded(shown, false));
        }
        chunks.end();
    }

    /** Looks up an order by the exchange's id, between commands. Returns null unless it is in a book. */
    public PublicOrder order(final long orderId)
    {
        requireBetweenCommands();
        final ShownOrder shown = books.find(orderId);

        return null == shown ? null : new PublicOrder(
            shown.publicOrderId, shown.order.accountId(), shown.order.instrumentId(), shown.order.side(), shown.price,
            shown.quantity);
    }

    public boolean isBetweenCommands()
    {
        return isBetweenCommands;
    }

    /** 0 before genesis. */
    public long sessionId()
    {
        return packets.sessionId();
    }

    /** The sequence of the latest increment; 0 if the session has none. */
    public long sequence()
    {
        return packets.sequence();
    }

    public long lastEventSeq()
    {
        return lastEventSeq;
    }

    /** The number of orders in the public books. */
    public int orderCount()
    {
        return books.size();
    }

    /** Assets, instruments and the closure. Order limits are not kept. */
    public ReferenceData referenceData()
    {
        return referenceData;
    }

    /** Whether an event changes the session or the public reference data. The others can change only orders. */
    private static boolean isOfMarkets(final EventView event)
    {
        return switch (event.type())
        {
            case GENESIS_RECORDED, ASSET_CREATED, FEES_CHANGED, INSTRUMENT_CREATED, INSTRUMENT_UPDATED,
                INSTRUMENT_STATUS_CHANGED -> true;
            // A site change repeats the closure reason RESTORE. Ignore it, because it must not begin another session.
            case CLOSURE_CHANGED -> SiteChange.NULL_VAL == event.closure().siteChange();
            case ACCOUNT_CREATED, BALANCE_CHANGED, ORDER_ACCEPTED, ORDER_TRIGGERED, ORDER_REDUCED, ORDER_CLOSED, TRADE,
                COMMAND_REJECTED, STATE_HASH_TAKEN, ORDER_REPLACED, ACCOUNT_CHANGED, ORDER_MOVED, ORDER_LIST_CREATED,
                ORDER_HOLD_RAISED, ORDER_PENDING, ORDER_RATES_CHANGED, ORDER_RENAMED, ORDER_FOLLOWING,
                COMMAND_ATTRIBUTED, APPROVAL_RULE_CHANGED, APPROVAL_CHANGED, ORDER_OPTIONS_SET, ORDER_PEGGED,
                SELF_TRADE_PREVENTED, CANCEL_REQUESTED, ORDER_LIMITS_CHANGED, API_KEY_CHANGED, API_KEY_REVOKED,
                LISTEN_KEY_CHANGED, SKIPPABLE -> false;
        };
    }

    private void onMarketEvent(final EventView event, final long timeNs)
    {
        switch (event.type())
        {
            case GENESIS_RECORDED -> beginSession(timeNs);
            case ASSET_CREATED -> referenceData = referenceData.with(event.asset());
            case FEES_CHANGED -> referenceData = referenceData.with(event.fees());
            case INSTRUMENT_CREATED ->
                define(referenceData.with(event.instrument()), event.instrument().instrumentId());
            case INSTRUMENT_UPDATED ->
                define(referenceData.with(event.instrumentUpdated()), event.instrumentUpdated().instrumentId());
            case INSTRUMENT_STATUS_CHANGED -> onStatus(event.instrumentStatus());
            case CLOSURE_CHANGED -> onClosure(event.closure().reason(), timeNs);
            default -> throw new IllegalStateException("no feed message for " + event.type());
        }
    }

    private void restore(final OrderView order)
    {
        projection.restore(order);
        openOrders.add(order);
    }

    private void define(final ReferenceData changed, final int instrumentId)
    {
        publisher.publishHeldBack();
        referenceData = changed;
        packets.instrument(changed.instrument(instrumentId));
    }

    private void onStatus(final InstrumentStatusChangedDecoder event)
    {
        publisher.publishHeldBack();
        referenceData = referenceData.with(event);
        packets.instrumentStatus(event);
    }

    /** A restored exchange may have lost commands that readers have seen, so their sequences must not be reused. */
    private void onClosure(final ClosureReason reason, final long timeNs)
    {
        publisher.publishHeldBack();
        final boolean wasOpen = isOpen();
        final boolean isNewSession = ClosureReason.RESTORE == reason && timeNs != packets.sessionId();
        referenceData = referenceData.with(reason);
        if (isNewSession)
        {
            beginSession(timeNs);
        }
        if (isNewSession || wasOpen != isOpen())
        {
            packets.exchangeStatus(isOpen());
        }
    }

    /** Renumbers the orders, so that translators which were in different sessions agree from here on. */
    private void beginSession(final long timeNs)
    {
        packets.end();
        books.renumber();
        packets.position(timeNs, 0, timeNs);
    }

    private boolean isOpen()
    {
        return ClosureReason.NONE == referenceData.closure();
    }

    private void requireBetweenCommands()
    {
        if (!isBetweenCommands)
        {
            throw new IllegalStateException("the command of event " + lastEventSeq + " has not ended");
        }
    }
}
