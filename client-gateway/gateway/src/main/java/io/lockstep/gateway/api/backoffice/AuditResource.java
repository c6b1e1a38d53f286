package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.model.RecentEvents;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.CommandNames;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The routes of the audit trail and of an account's rejected commands. */
public final class AuditResource
{
    private final ClusterFacade cluster;
    private final HistoryPager history;
    private final Supplier<Map<String, String>> keyLabels;

    /** @param keyLabels supplies the labels of keys by their names. */
    public AuditResource(
        final AsyncClusterClient port, final HistoryPager history, final Supplier<Map<String, String>> keyLabels)
    {
        this.cluster = new ClusterFacade(port);
        this.history = history;
        this.keyLabels = keyLabels;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/audit", Permission.SUPPORT, this::audit);
        router.signed("GET", "/api/v1/admin/rejects", Permission.SUPPORT, this::rejects);
    }

    private CompletableFuture<Void> audit(final HttpCall call)
    {
        final Params params = call.params();
        final long accountId = CustomerResource.optionalAccountId(params);
        final String requestedBy = params.optional("requestedBy");
        final String command = params.optional("command");
        if (null != command && !CommandNames.has(command))
        {
            throw ApiErrors.invalid(
                "command", "must be one of " + String.join(", ", CommandNames.audited()) + ", not " + command);
        }
        final TimeRange range = TimeRange.of(params);
        final PageRequest page = PageRequest.read(call, 1);
        final TrailScanner.Selection<AuditEntry> selection = new TrailScanner.Selection<>(
            accountId, page.cursor()[0], range,
            (entry) -> (null == command || entry.isOf(command)) &&
            (null == requestedBy || isRequester(requestedBy, entry.requestedBy())), page.limit());

        return cluster.withModel(call, (model) ->
        {
            final RecentEvents.Window<AuditEvent> recent = model.recentEvents().auditEvents();
            final BackOfficeJson json = new BackOfficeJson(call, model.referenceData());
            history.lookUp(call, model, (lookup) ->
            {
                final TrailScanner.Found<AuditEntry> found =
                    new TrailScanner(lookup).audit(recent, json.names(), selection);
                final Map<String, String> labels = keyLabels.get();
                page.reply(found.entries(), found.next(), lookup.incomplete(), (out, entry) ->
                {
                    json.auditEntry(out, entry);
                    out.field("requestedByLabel", labels.get(entry.requestedBy()));
                });
            });
        });
    }

    /**
     * Matches the whole key id, or its masked form with or without the dots. Matching any prefix would let staff guess
     * an id one character at a time.
     */
    private static boolean isRequester(final String wanted, final String requestedBy)
    {
        return null != requestedBy && (wanted.equals(requestedBy) ||
            HttpCall.maskedKey(requestedBy).equals(wanted.endsWith("...") ? wanted : wanted + "..."));
    }

    private CompletableFuture<Void> rejects(final HttpCall call)
    {
        final long accountId = CustomerResource.mandatoryAccountId(call.params());
        final String clientOrderId = call.params().optionalRequestId("clientOrderId");
        final TimeRange range = TimeRange.of(call.params());
        final PageRequest page = PageRequest.read(call, 1);
        final TrailScanner.Selection<RejectedCommand> selection = new TrailScanner.Selection<>(
            accountId, page.cursor()[0], range,
            (reject) -> null == clientOrderId || clientOrderId.equals(reject.requestId()), page.limit());

        return cluster.withModel(call, (model) ->
        {
            CustomerResource.accountIn(model, accountId);
            final RecentEvents.Window<RejectedCommand> recent = model.recentEvents().rejects();
            final BackOfficeJson json = new BackOfficeJson(call, model.referenceData());
            history.lookUp(call, model, (lookup) ->
            {
                final TrailScanner.Found<RejectedCommand> found = new TrailScanner(lookup).rejects(recent, selection);
                page.reply(found.entries(), found.next(), lookup.incomplete(), json::reject);
            });
        });
    }
}
