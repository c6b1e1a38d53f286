package io.lockstep.service.session;

import io.lockstep.core.types.CloseReason;
import io.lockstep.sbe.ReplyOptions;
import io.lockstep.service.verdict.Verdict;

/** Holds the command being processed, for its events and replies to refer to. The object is reused. */
public final class CommandContext
{
    /** The sender's session; null if no message caused the command. */
    public ConnectedSession session;
    /** The client's id of this command. */
    public long correlationId;
    /** The message's template id; 0 if there is no message or it could not be read. */
    public int templateId;
    /** The log position after the command. */
    public long logPosition;
    /**
     * Whether the command has an idempotency key. Such a command was forwarded over a session that many users share,
     * such as a gateway's.
     */
    public boolean isForwarded;
    /** The bits of {@link ReplyOptions} that the sender has set. */
    public int replyOptions;
    /** The amount that the event of a reject names; 0 for none. */
    public long rejectAmount;
    /** The command's result, filled in as the reply is built. */
    public final Verdict verdict = new Verdict();

    /**
     * Returns the close reason for a reply. Newer reasons are mapped to older ones unless the sender has asked for
     * them, because it may not know them.
     */
    public CloseReason shown(final CloseReason reason)
    {
        return 0 == (replyOptions & ReplyOptions.EXACT_REASONS) ? reason.reported() : reason;
    }
}
