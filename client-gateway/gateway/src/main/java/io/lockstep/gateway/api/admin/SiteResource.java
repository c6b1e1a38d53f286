package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.ApprovalRejectExplainer;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.ApprovalKind;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;

/** The admin routes of the site's epoch, its payout fence and its inherited holds. */
public final class SiteResource
{
    private static final long MAX_ID = (1L << 53) - 1;

    private final ClusterFacade cluster;
    private final boolean hasStrictStaffKeys;

    /** @param hasStrictStaffKeys tells admin tools to create new staff keys that require route signatures. */
    public SiteResource(final AsyncClusterClient port, final boolean hasStrictStaffKeys)
    {
        this.hasStrictStaffKeys = hasStrictStaffKeys;
        this.cluster = new ClusterFacade(port);
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/site", Permission.SUPPORT, this::show);
        router.signed("POST", "/api/v1/admin/payout-fence", Permission.ADMIN, this::setFence);
        router.signed("POST", "/api/v1/admin/hold-confirmations", Permission.ADMIN, this::confirm);
    }

    private CompletableFuture<Void> show(final HttpCall call)
    {
        call.params().requireAllRead();
        return cluster.read(call, (model) -> new JsonWriter().beginObject()
            .field("siteEpoch", model.siteEpoch())
            .field("fenced", model.isFenced())
            .field("unconfirmedHolds", model.waitingWithdrawals().unconfirmedCount())
            .field("strictStaffKeys", hasStrictStaffKeys)
            .endObject()).thenAccept(call::reply);
    }

    private CompletableFuture<Void> setFence(final HttpCall call)
    {
        call.params().mandatory("fenced");
        final boolean isFenced = call.params().optionalBoolean("fenced");
        if (!isFenced && call.params().mandatory("reason").isBlank())
        {
            throw ApiErrors.mandatory("reason");
        }
        call.params().requireAllRead();
        final PlainCommand command =
            new PlainCommand("SetPayoutFence", OrderInfo.NONE, true, (client) -> client.setPayoutFence(isFenced));
        return ApprovalRejectExplainer
            .execute(cluster, call, command, "it lifts the payout fence", (it) -> ApprovalKind.FENCE == it.kind())
            .thenAccept((outcome) -> call.reply(AdminParams.applied(outcome).field("fenced", isFenced).endObject()));
    }

    /**
     * Confirming every hold needs an explicit {@code all=true}, so that a forgotten parameter cannot have that effect.
     */
    private CompletableFuture<Void> confirm(final HttpCall call)
    {
        final Params params = call.params();
        final boolean isAll = params.optionalBoolean("all");
        if (isAll && (params.has("accountId") || params.has("transferId")))
        {
            throw ApiErrors.notRequired("all", "send all=true, or accountId and transferId");
        }
        final long accountId = isAll ? OrderInfo.NONE : params.mandatoryLong("accountId", 1, MAX_ID);
        final String transferId = isAll ? "" : params.mandatoryRequestId("transferId");
        params.requireAllRead();
        final PlainCommand command = new PlainCommand("ConfirmHolds", accountId, true, (client) ->
            isAll ? client.confirmAllHolds() : client.confirmHold(accountId, transferId));
        return cluster.submit(call, call.attributed(command))
            .thenCompose((outcome) ->
            {
                if (RejectCode.UNKNOWN_TRANSFER == outcome.reject())
                {
                    throw RejectCodeMapper.errorOf(outcome.reject(), RejectCodeMapper.Request.COMMAND,
                        "transferId: " + transferId + " names no withdrawal that account " + accountId + " holds");
                }
                return cluster.requireApplied(call, command, outcome);
            })
            .thenAccept((outcome) ->
                call.reply(AdminParams.applied(outcome).field("confirmedHolds", outcome.affectedOrders()).endObject()));
    }
}
