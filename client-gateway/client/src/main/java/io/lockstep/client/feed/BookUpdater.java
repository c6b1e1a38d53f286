package io.lockstep.client.feed;

import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.feed.FeedAuctionTradeDecoder;
import io.lockstep.sbe.feed.FeedExchangeStatusDecoder;
import io.lockstep.sbe.feed.FeedInstrumentDecoder;
import io.lockstep.sbe.feed.FeedInstrumentStatusDecoder;
import io.lockstep.sbe.feed.FeedOrderAddedDecoder;
import io.lockstep.sbe.feed.FeedOrderDeletedDecoder;
import io.lockstep.sbe.feed.FeedOrderExecutedDecoder;
import io.lockstep.sbe.feed.FeedOrderReducedDecoder;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;

/** Applies the messages of packets, which must come in order, to the books. */
final class BookUpdater
{
    final List<Book> books = new ArrayList<>();
    boolean isExchangeOpen;

    private final FeedListener listener;
    private final Int2ObjectHashMap<Book> booksById = new Int2ObjectHashMap<>();
    private final BookPool pool = new BookPool();
    private final List<Book> changed = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedExchangeStatusDecoder exchange = new FeedExchangeStatusDecoder();
    private final FeedInstrumentDecoder instrument = new FeedInstrumentDecoder();
    private final FeedInstrumentStatusDecoder status = new FeedInstrumentStatusDecoder();
    private final FeedOrderAddedDecoder added = new FeedOrderAddedDecoder();
    private final FeedOrderReducedDecoder reduced = new FeedOrderReducedDecoder();
    private final FeedOrderExecutedDecoder executed = new FeedOrderExecutedDecoder();
    private final FeedOrderDeletedDecoder deleted = new FeedOrderDeletedDecoder();
    private final FeedAuctionTradeDecoder auction = new FeedAuctionTradeDecoder();

    BookUpdater(final FeedListener listener)
    {
        this.listener = listener;
    }

    /** Returns null unless the instrument is in {@link #books}. */
    Book find(final int instrumentId)
    {
        final Book book = booksById.get(instrumentId);
        return null != book && book.isDefined ? book : null;
    }

    /** Empties all books. Those that the snapshot defines return to {@link #books}. */
    void beginSnapshot()
    {
        for (int i = 0; i < books.size(); i++)
        {
            changed(books.get(i)).clear();
        }
        books.clear();
    }

    void apply(final FeedPacketDecoder packet)
    {
        final DirectBuffer buffer = packet.buffer();
        int offset = packet.limit();
        for (int i = packet.messageCount(); i > 0; i--)
        {
            header.wrap(buffer, offset);
            final int length = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            onMessage(buffer, offset);
            offset += length;
        }
    }

    void endCommand(final long sequence)
    {
        for (int i = 0; i < changed.size(); i++)
        {
            listener.onBookChanged(changed.get(i));
        }
        for (int i = 0; i < changed.size(); i++)
        {
            changed.get(i).isChanged = false;
        }
        changed.clear();
        listener.onCommandEnd(sequence);
    }

    private void onMessage(final DirectBuffer buffer, final int offset)
    {
        switch (header.templateId())
        {
            case FeedExchangeStatusDecoder.TEMPLATE_ID ->
                isExchangeOpen = Bool.TRUE == exchange.wrapAndApplyHeader(buffer, offset, header).open();
            case FeedInstrumentDecoder.TEMPLATE_ID ->
                onInstrument(instrument.wrapAndApplyHeader(buffer, offset, header));
            case FeedInstrumentStatusDecoder.TEMPLATE_ID ->
            {
                status.wrapAndApplyHeader(buffer, offset, header);
                book(status.instrumentId()).status(status.instrumentStatusRaw());
            }
            case FeedOrderAddedDecoder.TEMPLATE_ID ->
            {
                final Book book = book(added.wrapAndApplyHeader(buffer, offset, header).instrumentId());
                book.add(
                    added.publicOrderId(), added.side(), added.price(), added.quantity(), Bool.TRUE == added.atFront());
                listener.onOrderAdded(book, added);
            }
            case FeedOrderReducedDecoder.TEMPLATE_ID ->
            {
                reduced.wrapAndApplyHeader(buffer, offset, header);
                book(reduced.instrumentId()).reduce(reduced.publicOrderId(), reduced.quantity());
            }
            case FeedOrderExecutedDecoder.TEMPLATE_ID ->
            {
                final Book book = book(executed.wrapAndApplyHeader(buffer, offset, header).instrumentId());
                book.reduce(executed.publicOrderId(), executed.quantity());
                listener.onOrderExecuted(book, executed);
            }
            case FeedOrderDeletedDecoder.TEMPLATE_ID ->
            {
                deleted.wrapAndApplyHeader(buffer, offset, header);
                book(deleted.instrumentId()).delete(deleted.publicOrderId(), deleted.quantity());
            }
            case FeedAuctionTradeDecoder.TEMPLATE_ID ->
            {
                auction.wrapAndApplyHeader(buffer, offset, header);
                listener.onAuctionTrade(book(auction.instrumentId()), auction);
            }
            default ->
            {
                // A later release may add messages.
            }
        }
    }

    private void onInstrument(final FeedInstrumentDecoder message)
    {
        Book book = booksById.get(message.instrumentId());
        if (null == book)
        {
            book = new Book(message.instrumentId(), pool);
            booksById.put(message.instrumentId(), book);
        }
        if (!book.isDefined)
        {
            books.add(book);
        }
        changed(book).define(message);
    }

    private Book book(final int instrumentId)
    {
        final Book book = find(instrumentId);
        if (null == book)
        {
            throw new IllegalStateException("the feed names instrument " + instrumentId + ", which it has not defined");
        }
        return changed(book);
    }

    private Book changed(final Book book)
    {
        if (!book.isChanged)
        {
            book.isChanged = true;
            changed.add(book);
        }
        return book;
    }
}
