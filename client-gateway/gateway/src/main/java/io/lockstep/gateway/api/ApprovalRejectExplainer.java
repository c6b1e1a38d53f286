package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.MoveMoney;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.model.ApprovalView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Explains the reject APPROVAL_REQUIRED. The reject does not carry the approval's id, so the id is looked up in the
 * read model. The model argument is null if the model was not available in time. Stateless.
 */
public final class ApprovalRejectExplainer
{
    private ApprovalRejectExplainer()
    {
    }

    /**
     * As {@link ClusterFacade#execute}, for a change that may need approval. {@code why} is the reason that the error
     * then gives.
     */
    public static CompletableFuture<Outcome> execute(
        final ClusterFacade cluster,
        final HttpCall call,
        final ClusterCommand.Change change,
        final String why,
        final Predicate<ApprovalView> isOfIt)
    {
        return cluster.submit(call, call.attributed(change)).thenCompose((outcome) ->
            RejectCode.APPROVAL_REQUIRED != outcome.reject() ? cluster.requireApplied(call, change, outcome) :
            cluster.readOrElse(call, (model) -> error(why, model, isOfIt), () -> error(why, null, isOfIt))
                .thenCompose(CompletableFuture::failedFuture));
    }

    static ApiException error(final MoveMoney movement, final ReadModel model)
    {
        return error("it is above the asset's approval rule", model, (approval) ->
            movement.accountId() == approval.accountId() && movement.assetId() == approval.assetId() &&
            movement.toAccountId() == approval.toAccountId() &&
            movement.amount() == Math.abs(approval.amount()) && movement.requestId().equals(approval.transferId()));
    }

    private static ApiException error(final String why, final ReadModel model, final Predicate<ApprovalView> isOfIt)
    {
        final long approvalId = null == model ? 0 :
            model.approvals().approvals().stream().filter(isOfIt).mapToLong(ApprovalView::approvalId).max().orElse(0);
        final String detail = why + (0 == approvalId ?
            "; admin/approvals lists it while it waits" : ", and waits for a second person as approval " + approvalId);

        return RejectCodeMapper.errorOf(RejectCode.APPROVAL_REQUIRED, RejectCodeMapper.Request.COMMAND, detail)
            .awaiting(approvalId);
    }
}
