package io.lockstep.gateway.api.admin;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.ClosureReason;

import java.util.concurrent.CompletableFuture;

/** The admin route that closes and opens the exchange. */
public final class ClosureResource
{
    private static final String PATH = "/api/v1/admin/closure";

    private final ClusterFacade cluster;

    public ClosureResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
    }

    public void addTo(final Router router)
    {
        router.signed("GET", PATH, Permission.SUPPORT, this::show);
        router.signed("POST", PATH, Permission.ADMIN, this::change);
    }

    private CompletableFuture<ClosureReason> closure(final HttpCall call)
    {
        return cluster.read(call, (model) -> model.referenceData().closure());
    }

    private CompletableFuture<Void> show(final HttpCall call)
    {
        call.params().requireAllRead();
        return closure(call).thenAccept((reason) -> call.reply(new JsonWriter().beginObject()
            .field("closed", ClosureReason.NONE != reason)
            .field("reason", reason.name())
            .endObject()));
    }

    private CompletableFuture<Void> change(final HttpCall call)
    {
        call.params().mandatory("closed");
        final boolean isClosed = call.params().optionalBoolean("closed");
        call.params().requireAllRead();
        // Closing must not wait for the read model.
        final CompletableFuture<PlainCommand> command =
            isClosed ? CompletableFuture.completedFuture(close()) : closure(call).thenApply(ClosureResource::open);
        return command
            .thenCompose((change) -> cluster.execute(call, call.attributed(change)))
            .thenAccept((outcome) -> call.reply(AdminParams.applied(outcome).field("closed", isClosed).endObject()));
    }

    private static PlainCommand close()
    {
        return new PlainCommand(
            "CloseExchange", OrderInfo.NONE, true, (client) -> client.closeExchange(ClosureReason.OPERATOR, 0));
    }

    /**
     * Ends only an operator's closure. Any other needs the launcher, which alone can tell whether the corrections after
     * a restore are complete.
     */
    private static PlainCommand open(final ClosureReason reason)
    {
        if (ClosureReason.NONE != reason && ClosureReason.OPERATOR != reason)
        {
            throw ApiErrors.invalid("closed", "the closure is " + reason + ", which only `lockstep open` can end");
        }
        return new PlainCommand("OpenExchange", OrderInfo.NONE, true, ExchangeCommands::openExchange);
    }
}
