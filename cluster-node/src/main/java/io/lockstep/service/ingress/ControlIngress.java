package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.sbe.client.CloseExchangeDecoder;
import io.lockstep.sbe.client.DecideApprovalDecoder;
import io.lockstep.sbe.client.OpenExchangeDecoder;
import io.lockstep.sbe.client.SetApprovalRuleDecoder;
import io.lockstep.sbe.common.Bool;
import org.agrona.DirectBuffer;

/** Decodes the commands for closures and approvals, and passes them to the core. Allocates nothing. */
final class ControlIngress
{
    private final CloseExchangeDecoder close = new CloseExchangeDecoder();
    private final SetApprovalRuleDecoder rule = new SetApprovalRuleDecoder();
    private final DecideApprovalDecoder decision = new DecideApprovalDecoder();
    private final ExchangeStateMachine core;

    ControlIngress(final ExchangeStateMachine core)
    {
        this.core = core;
    }

    CommandOutcome dispatch(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        switch (command.templateId())
        {
            case CloseExchangeDecoder.TEMPLATE_ID:
                close.wrap(buffer, body, command.blockLength(), command.version());
                return core.closeExchange(ClosureReason.of(close.reasonRaw()), close.idFloor());

            case OpenExchangeDecoder.TEMPLATE_ID:
                return core.openExchange();

            case SetApprovalRuleDecoder.TEMPLATE_ID:
                rule.wrap(buffer, body, command.blockLength(), command.version());
                return core.setApprovalRule(rule.assetId(), rule.adjustmentsAbove(), rule.withdrawalsAbove());

            default:
                decision.wrap(buffer, body, command.blockLength(), command.version());
                final boolean isApproved = Bool.TRUE.value() == decision.approveRaw();
                return core.decideApproval(
                    decision.approvalId(), isApproved, isApproved || Bool.FALSE.value() == decision.approveRaw());
        }
    }
}
