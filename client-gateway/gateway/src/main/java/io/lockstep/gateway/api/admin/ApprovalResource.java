package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.ApprovalRejectExplainer;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.ApprovalRegistry;
import io.lockstep.gateway.model.ApprovalView;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.ApprovalKind;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The admin routes that set approval rules, and list and decide the commands that need a second person. */
public final class ApprovalResource
{
    private static final String RULES = "/api/v1/admin/approval-rules";
    private static final String APPROVALS = "/api/v1/admin/approvals";
    private static final String ADJUSTMENTS = "adjustmentsAbove";
    private static final String WITHDRAWALS = "withdrawalsAbove";
    private static final String DEPOSITS = "depositsAbove";
    private static final String TRANSFERS = "transfersAbove";
    private static final String LOOSENS = "it loosens the asset's approval rule";
    private static final long MAX_ID = (1L << 53) - 1;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final ApiKeyStore keys;
    private final LongSupplier epochMicros;

    public ApprovalResource(final AsyncClusterClient port, final ApiKeyStore keys, final LongSupplier epochMicros)
    {
        this.keys = keys;
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.epochMicros = epochMicros;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", RULES, Permission.SUPPORT, this::listRules);
        router.signed("POST", RULES, Permission.ADMIN, this::setRule);
        router.signed("POST", "/api/v1/admin/transfer-rules", Permission.ADMIN, this::setTransferRule);
        router.signed("GET", APPROVALS, Permission.SUPPORT, this::listApprovals);
        router.signed("POST", APPROVALS, Permission.ADMIN, this::decide);
    }

    private CompletableFuture<Void> listRules(final HttpCall call)
    {
        call.params().requireAllRead();
        return cluster.read(call, (model) ->
        {
            final JsonWriter json = new JsonWriter().beginArray();
            for (final ApprovalRegistry.Rule rule : model.approvals().rules())
            {
                final Asset asset = model.referenceData().asset(rule.assetId());
                rule(json.beginObject(), asset, rule.adjustmentsAbove(), rule.withdrawalsAbove());
                transferRule(json, asset, rule.depositsAbove(), rule.transfersAbove()).endObject();
            }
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
        final Predicate<ApprovalView> isOfIt = (it) -> ApprovalKind.RULE == it.kind() &&
            asset.assetId() == it.assetId() && adjustmentsAbove == it.amount() &&
            withdrawalsAbove == it.withdrawalsAbove();
        return ApprovalRejectExplainer.execute(cluster, call, command, LOOSENS, isOfIt).thenAccept((outcome) ->
            call.reply(rule(AdminParams.applied(outcome), asset, adjustmentsAbove, withdrawalsAbove).endObject()));
    }

    /**
     * This is a separate route, because the cluster applies each pair of thresholds, or holds it for approval, as a
     * whole.
     */
    private CompletableFuture<Void> setTransferRule(final HttpCall call)
    {
        final Asset asset = symbols.assetOf(call, "assetId", "asset");
        final long depositsAbove = threshold(call.params(), DEPOSITS, asset);
        final long transfersAbove = threshold(call.params(), TRANSFERS, asset);
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand("SetTransferRule", OrderInfo.NONE, true, (client) ->
            client.setTransferRule(asset.assetId(), depositsAbove, transfersAbove));
        final Predicate<ApprovalView> isOfIt = (it) -> ApprovalKind.TRANSFER_RULE == it.kind() &&
            asset.assetId() == it.assetId() && depositsAbove == it.depositsAbove() &&
            transfersAbove == it.transfersAbove();
        return ApprovalRejectExplainer.execute(cluster, call, command, LOOSENS, isOfIt)
            .thenApply((outcome) -> AdminParams.applied(outcome).field("asset", asset.code()))
            .thenAccept((json) -> call.reply(transferRule(json, asset, depositsAbove, transfersAbove).endObject()));
    }

    private static JsonWriter transferRule(
        final JsonWriter json, final Asset asset, final long depositsAbove, final long transfersAbove)
    {
        return amount(amount(json, DEPOSITS, depositsAbove, asset), TRANSFERS, transfersAbove, asset);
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
            final List<ApprovalView> open = model.approvals().approvals();
            final KeyLabels labels = new KeyLabels(open.isEmpty() ? List.of() : keys.staff(), open);
            open.stream().filter((approval) -> !approval.hasExpired(nowNs))
                .forEach((approval) -> approval(call, json, approval, labels, model.referenceData()));
            return json.endArray();
        }).thenAccept(call::reply);
    }

    private static void approval(
        final HttpCall call, final JsonWriter json, final ApprovalView approval, final KeyLabels labels,
        final ReferenceData data)
    {
        final Asset asset = data.asset(approval.assetId());
        json.beginObject()
            .field("approvalId", approval.approvalId())
            .field("kind", approval.kind().name())
            .field("status", approval.status().name())
            .field("requestedBy", call.shownKey(approval.requestedBy()))
            .field("time", TimeUnit.NANOSECONDS.toMillis(approval.requestTimeNs()));
        labels.write(json, approval);
        if (ApprovalKind.KEY == approval.kind())
        {
            json.field("key", call.shownKey(approval.reason())).endObject();
            return;
        }
        if (ApprovalKind.RULE == approval.kind())
        {
            rule(json, asset, approval.amount(), approval.withdrawalsAbove());
        }
        else if (ApprovalKind.TRANSFER_RULE == approval.kind())
        {
            transferRule(json.field("asset", asset.code()), asset, approval.depositsAbove(), approval.transfersAbove());
        }
        else if (ApprovalKind.FENCE != approval.kind())
        {
            json.field("accountId", approval.accountId())
                .field("asset", asset.code())
                .field("amount", approval.amount(), asset.scale())
                .field("transferId", approval.transferId())
                .field("note", approval.note());
        }
        if (ApprovalKind.TRANSFER == approval.kind())
        {
            json.field("toAccountId", approval.toAccountId());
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
