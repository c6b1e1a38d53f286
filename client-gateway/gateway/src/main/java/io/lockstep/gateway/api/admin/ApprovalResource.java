package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.ApprovalRejectExplainer;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.ApprovalRegistry;
import io.lockstep.gateway.model.ApprovalView;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.ApprovalKind;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The admin routes that set approval rules, and list and decide the commands that need a second person. */
public final class ApprovalResource
{
    private static final String RULES = "/api/v1/admin/approval-rules";
    private static final String APPROVALS = "/api/v1/admin/approvals";
    private static final String ADJUSTMENTS = "adjustmentsAbove";
    private static final String WITHDRAWALS = "withdrawalsAbove";
    private static final long MAX_ID = (1L << 53) - 1;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final LongSupplier epochMicros;

    public ApprovalResource(final AsyncClusterClient port, final LongSupplier epochMicros)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.epochMicros = epochMicros;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", RULES, Permission.SUPPORT, this::listRules);
        router.signed("POST", RULES, Permission.ADMIN, this::setRule);
        router.signed("GET", APPROVALS, Permission.SUPPORT, this::listApprovals);
        router.signed("POST", APPROVALS, Permission.ADMIN, this::decide);
    }

    private CompletableFuture<Void> listRules(final HttpCall call)
    {
        call.params().requireAllRead();
        return cluster.read(call, (model) ->
        {
            final JsonWriter json = new JsonWriter().beginArray();
            model.approvals().rules().forEach((rule) -> rule(
                json.beginObject(), model.referenceData().asset(rule.assetId()), rule.adjustmentsAbove(),
                rule.withdrawalsAbove()).endObject());
            return json.endArray();
        }).thenAccept(call::reply);
    }

    private CompletableFuture<Void> setRule(final HttpCall call)
    {
        final Asset asset = symbols.assetOf(call, "assetId", "asset");
        final long adjustmentsAbove = threshold(call.params(), ADJUSTMENTS, asset);
        final long withdrawalsAbove = threshold(call.params(), WITHDRAWALS, asset);
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand("SetApprovalRule", OrderInfo.NONE, true, (client) ->
            client.setApprovalRule(asset.assetId(), adjustmentsAbove, withdrawalsAbove));
        final ApprovalRegistry.Rule wanted =
            new ApprovalRegistry.Rule(asset.assetId(), adjustmentsAbove, withdrawalsAbove);
        return cluster.submit(call, call.attributed(command))
            .thenCompose((outcome) -> RejectCode.APPROVAL_REQUIRED == outcome.reject() ?
                failAsWaiting(call, wanted) : cluster.requireApplied(call, command, outcome))
            .thenAccept((outcome) ->
                call.reply(rule(AdminParams.applied(outcome), asset, adjustmentsAbove, withdrawalsAbove).endObject()));
    }

    private CompletableFuture<Outcome> failAsWaiting(final HttpCall call, final ApprovalRegistry.Rule rule)
    {
        return cluster.readOrElse(
            call,
            (model) -> ApprovalRejectExplainer.error(rule, model),
            () -> ApprovalRejectExplainer.error(rule, null)).thenCompose(CompletableFuture::failedFuture);
    }

    private static long threshold(final Params params, final String name, final Asset asset)
    {
        return params.optionalDecimal(name, asset.scale(), ApprovalRegistry.NO_THRESHOLD);
    }

    private static JsonWriter rule(
        final JsonWriter json, final Asset asset, final long adjustmentsAbove, final long withdrawalsAbove)
    {
        json.field("asset", asset.code());
        amount(json, ADJUSTMENTS, adjustmentsAbove, asset);
        return amount(json, WITHDRAWALS, withdrawalsAbove, asset);
    }

    private static JsonWriter amount(final JsonWriter json, final String name, final long amount, final Asset asset)
    {
        return ApprovalRegistry.NO_THRESHOLD == amount ?
            json.field(name, (String)null) : json.field(name, amount, asset.scale());
    }

    private CompletableFuture<Void> listApprovals(final HttpCall call)
    {
        call.params().requireAllRead();
        final long nowNs = TimeUnit.MICROSECONDS.toNanos(epochMicros.getAsLong());
        return cluster.read(call, (model) ->
        {
            final JsonWriter json = new JsonWriter().beginArray();
            model.approvals().approvals().stream().filter((approval) -> !approval.hasExpired(nowNs))
                .forEach((approval) -> approval(call, json, approval, model.referenceData()));
            return json.endArray();
        }).thenAccept(call::reply);
    }

    private static void approval(
        final HttpCall call, final JsonWriter json, final ApprovalView approval, final ReferenceData data)
    {
        final Asset asset = data.asset(approval.assetId());
        json.beginObject()
            .field("approvalId", approval.approvalId())
            .field("kind", approval.kind().name())
            .field("status", approval.status().name())
            .field("requestedBy", call.shownKey(approval.requestedBy()))
            .field("time", TimeUnit.NANOSECONDS.toMillis(approval.requestTimeNs()));
        if (ApprovalKind.KEY == approval.kind())
        {
            json.field("key", call.shownKey(approval.reason())).endObject();
            return;
        }
        if (ApprovalKind.RULE == approval.kind())
        {
            rule(json, asset, approval.amount(), approval.withdrawalsAbove());
        }
        else
        {
            json.field("accountId", approval.accountId())
                .field("asset", asset.code())
                .field("amount", approval.amount(), asset.scale())
                .field("transferId", approval.transferId())
                .field("note", approval.note());
        }
        json.field("reason", approval.reason())
            .field("expireTime", TimeUnit.NANOSECONDS.toMillis(approval.expireTimeNs()))
            .endObject();
    }

    private CompletableFuture<Void> decide(final HttpCall call)
    {
        final long approvalId = call.params().mandatoryLong("approvalId", 1, MAX_ID);
        final String decision = call.params().mandatory("decision");
        if (!"APPROVE".equals(decision) && !"DECLINE".equals(decision))
        {
            throw ApiErrors.invalid("decision", "must be APPROVE or DECLINE");
        }
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand("DecideApproval", OrderInfo.NONE, true, (client) ->
            client.decideApproval(approvalId, "APPROVE".equals(decision)));
        return cluster.execute(call, call.attributed(command)).thenAccept((outcome) -> call.reply(
            AdminParams.applied(outcome).field("approvalId", approvalId).field("decision", decision).endObject()));
    }
}
