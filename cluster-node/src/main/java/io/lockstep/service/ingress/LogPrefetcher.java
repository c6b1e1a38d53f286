package io.lockstep.service.ingress;

import io.aeron.logbuffer.Header;
import io.lockstep.aeronpatch.LogFrameReader;
import io.lockstep.core.CommandPrefetcher;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.client.AmendAndRenameOrderDecoder;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import org.agrona.DirectBuffer;

/**
 * Peeks at the next commands in the log buffer, so that the core can prefetch their data. On a busy or catching-up node
 * they already follow the current message in memory.
 * <p>
 * These commands may be uncommitted, partly written or left over from an older term. They only feed
 * {@link CommandPrefetcher}, so no state or event depends on them. All reads stay within the buffer.
 */
public final class LogPrefetcher
{
    private final CommandDecoder decoder = new CommandDecoder();
    private final OrderCommandDecoder messages = new OrderCommandDecoder();
    private final ProofEnvelope proof = new ProofEnvelope();
    private final CommandPrefetcher lookahead;
    private long prefetchedPosition;

    public LogPrefetcher(final CommandPrefetcher lookahead)
    {
        this.lookahead = lookahead;
    }

    /** Call this before applying a message. */
    public void onMessage(final DirectBuffer buffer, final Header header)
    {
        final long position = header.position();
        // A fragmented message is reassembled in another buffer, where no further commands follow.
        if (position > prefetchedPosition && header.buffer() == buffer && lookahead.isWorthwhile())
        {
            prefetchedPosition = position + prefetch(buffer, header.offset());
        }
    }

    /** The log position up to which commands have been prefetched. */
    public long prefetchedPosition()
    {
        return prefetchedPosition;
    }

    /**
     * Prefetches for the command at this offset and those after it. Does nothing if no second frame follows.
     *
     * @param buffer a term buffer of the log.
     * @return the length in bytes of the prefetched frames after the first.
     */
    public int prefetch(final DirectBuffer buffer, final int offset)
    {
        final int firstLength = LogFrameReader.frameLength(buffer, offset);
        final int next = LogFrameReader.nextFrame(offset, firstLength);
        if (0 == firstLength || 0 == LogFrameReader.frameLength(buffer, next))
        {
            return 0;
        }
        int at = offset;
        for (int i = 0; i < CommandPrefetcher.MAX_COMMANDS; i++)
        {
            // Read the length only once. Another thread may change it at any time, so a second read could return a
            // value that has not been bounds-checked.
            final int length = LogFrameReader.frameLength(buffer, at);
            if (0 == length)
            {
                break;
            }
            if (isCommand(buffer, at, length))
            {
                announce(decoder);
            }
            at = LogFrameReader.nextFrame(at, length);
        }
        lookahead.read();
        return at - next;
    }

    /** Whether the frame holds a valid client command. */
    private boolean isCommand(final DirectBuffer buffer, final int offset, final int frameLength)
    {
        if (!LogFrameReader.isSessionMessage(buffer, offset, frameLength))
        {
            return false;
        }
        int message = LogFrameReader.MESSAGE_OFFSET;
        message += proof.wrap(buffer, offset + message, frameLength - message) ? ProofEnvelope.LENGTH : 0;
        return RejectCode.NONE == decoder.wrap(buffer, offset + message, frameLength - message) &&
            (CommandKind.IDEMPOTENT_COMMAND != decoder.kind() || RejectCode.NONE == decoder.unwrap(buffer));
    }

    /** Announces a decoded command to the core's prefetcher. */
    void announce(final CommandDecoder command)
    {
        final DirectBuffer buffer = command.buffer();
        final int body = command.body();
        switch (command.templateId())
        {
            case NewOrderDecoder.TEMPLATE_ID:
            case NewOrderAgainDecoder.TEMPLATE_ID:
                lookahead.onNewOrder(messages.newOrder(command));
                break;

            case CancelOrderDecoder.TEMPLATE_ID:
                lookahead.onChange(messages.cancelOrder(command, buffer, body));
                break;

            case AmendOrderQuantityDecoder.TEMPLATE_ID:
            case AmendAndRenameOrderDecoder.TEMPLATE_ID:
                lookahead.onChange(messages.amendOrder(command, buffer, body).target);
                break;

            case MoveOrderDecoder.TEMPLATE_ID:
                final MoveOrder move = messages.moveOrder(command, buffer, body);
                lookahead.onMove(move.target, move.price);
                break;

            case ReplaceOrderDecoder.TEMPLATE_ID:
                lookahead.onReplace(messages.replaceOrder(command, buffer, body));
                break;

            default:
                break;
        }
    }
}
