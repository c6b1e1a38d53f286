package io.lockstep.core.reference;

import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ListenKeyAction;

/**
 * A receiver that also knows who sends a command, and takes the commands that control the whole exchange.
 *
 * @param <R> the result of a command.
 */
interface ControlTarget<R> extends CommandTarget<R>
{
    /** Sets the sender of the next command. */
    void sender(Sender sender);

    R closeExchange(ClosureReason reason, long idFloor);

    R openExchange();

    R setApprovalRule(int assetId, ModelApprovals.Rule rule);

    R decideApproval(Command.Decision decision);

    R putApiKey(ApiKeyAction action, ModelKey key);

    R revokeApiKey(ModelKey.Digest digest);

    R changeListenKey(ListenKeyAction action, ModelKey key);
}
