package io.lockstep.gateway.fix;

import java.util.concurrent.CompletableFuture;

/**
 * Answers a ResendRequest from the session's journal, as fast as the client reads. Gap fills stand for administrative
 * messages, and for all messages of a session without a journal. Confined to the session's event loop.
 */
final class MessageResender
{
    /** Per turn of the event loop, which other sessions share. */
    private static final int MAX_MESSAGES = 256;

    private final LoggedOnSession session;
    private final MessageSender sender;
    private final SessionDirectory directory;
    private SentMessageCursor cursor;
    private long lastSeqNum;
    /** The first number that has been neither resent nor filled. */
    private long gapSeqNum;
    private boolean isSeeking;

    MessageResender(final LoggedOnSession session, final MessageSender sender, final SessionDirectory directory)
    {
        this.session = session;
        this.sender = sender;
        this.directory = directory;
    }

    /** The client's later messages wait meanwhile, so a session has one resend at a time. */
    boolean isActive()
    {
        return null != cursor;
    }

    /** Whether the resend is waiting for the disk rather than for the client. */
    boolean isSeeking()
    {
        return isSeeking;
    }

    void resend(final long first, final long last)
    {
        if (null == sender.journal())
        {
            sender.sendGapFill(first, last + 1);
        }
        else if (!isActive())
        {
            cursor = sender.journal().openCursor();
            gapSeqNum = first;
            lastSeqNum = last;
            isSeeking = true;
            CompletableFuture.runAsync(() -> cursor.seek(first), directory.executor()).whenCompleteAsync((done, ex) ->
            {
                isSeeking = false;
                drain();
            }, session.channel().eventLoop());
        }
    }

    /** Call it also once the session has ended, to release the files. */
    void drain()
    {
        if (!isActive() || isSeeking)
        {
            return;
        }
        for (int count = 0; cursor.nextSeqNum() <= lastSeqNum && session.isOpen(); count++)
        {
            if (!session.isWritable())
            {
                return;
            }
            if (MAX_MESSAGES == count)
            {
                session.channel().eventLoop().execute(this::drain);
                return;
            }
            send(cursor.nextSeqNum(), cursor.next());
        }
        cursor.close();
        cursor = null;
        session.resume();
    }

    private void send(final long seqNum, final SessionJournal.Entry entry)
    {
        session.onClientProgress();
        if (null == entry)
        {
            // End the session, because sending a gap fill instead would hide fills from the client.
            session.end(EndReason.PROTOCOL_ERROR,
                "message " + seqNum + " is no longer stored. " + SequenceNegotiator.CURE);
        }
        else if (!entry.type().isEmpty())
        {
            if (gapSeqNum < seqNum)
            {
                sender.sendGapFill(gapSeqNum, seqNum);
            }
            sender.resend(seqNum, entry.timeUs(), entry.type(), entry.body());
            gapSeqNum = seqNum + 1;
        }
        else if (seqNum == lastSeqNum)
        {
            sender.sendGapFill(gapSeqNum, seqNum + 1);
        }
    }
}
