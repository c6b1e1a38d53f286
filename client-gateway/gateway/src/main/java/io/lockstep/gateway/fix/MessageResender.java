package io.lockstep.gateway.fix;

import io.lockstep.util.UncheckedIo;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Answers a ResendRequest from the session's journal, as fast as the client reads. Gap fills stand for administrative
 * messages, and for all messages of a session without a journal. Confined to the session's event loop.
 */
final class MessageResender
{
    private final Deque<SessionJournal.Entry> unsent = new ArrayDeque<>();
    private final LoggedOnSession session;
    private final MessageSender sender;
    private final SessionDirectory directory;
    private boolean isActive;

    MessageResender(final LoggedOnSession session, final MessageSender sender, final SessionDirectory directory)
    {
        this.session = session;
        this.sender = sender;
        this.directory = directory;
    }

    /** The client's later messages wait meanwhile, so a session has one resend at a time. */
    boolean isActive()
    {
        return isActive;
    }

    /** Whether it waits for the disk, and not for the client. */
    boolean isReading()
    {
        return isActive && unsent.isEmpty();
    }

    void resend(final long firstSeqNum, final long lastSeqNum)
    {
        final SessionJournal journal = sender.journal();
        if (null == journal)
        {
            sender.sendGapFill(firstSeqNum, lastSeqNum + 1);
            return;
        }
        if (isActive)
        {
            // Only a client that has disconnected gets here.
            return;
        }
        journal.flush();
        isActive = true;
        CompletableFuture
            .supplyAsync(() -> UncheckedIo.get(() -> journal.read(firstSeqNum, lastSeqNum)), directory.executor())
            .whenCompleteAsync((entries, error) -> onRead(entries, firstSeqNum), session.channel().eventLoop());
    }

    /** A gap fill in place of lost messages would hide fills. */
    private void onRead(final List<SessionJournal.Entry> entries, final long firstSeqNum)
    {
        if (null == entries)
        {
            session.end(EndReason.PROTOCOL_ERROR,
                "message " + firstSeqNum + " is no longer stored. " + SequenceNegotiator.CURE);
        }
        else
        {
            unsent.addAll(entries);
            drain();
        }
    }

    void drain()
    {
        while (!unsent.isEmpty() && session.isOpen() && session.isWritable())
        {
            final SessionJournal.Entry first = unsent.remove();
            if (first.type().isEmpty())
            {
                long lastSeqNum = first.seqNum();
                while (!unsent.isEmpty() && unsent.element().type().isEmpty())
                {
                    lastSeqNum = unsent.remove().seqNum();
                }
                sender.sendGapFill(first.seqNum(), lastSeqNum + 1);
            }
            else
            {
                sender.resend(first.seqNum(), first.timeUs(), first.type(), first.body());
            }
            session.onClientProgress();
            if (unsent.isEmpty())
            {
                isActive = false;
                session.resume();
            }
        }
    }
}
