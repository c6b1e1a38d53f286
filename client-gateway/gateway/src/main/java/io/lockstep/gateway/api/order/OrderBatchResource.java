package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.RequestRateLimiter;
import io.lockstep.gateway.api.RequestWeights;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.FlatJsonParser;
import io.lockstep.gateway.security.Permission;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** The batch routes. Each order of a batch is handled and answered as if it had been sent alone. */
public final class OrderBatchResource
{
    private static final int MAX_ORDERS = RequestWeights.MAX_BATCH_ORDERS;
    private static final String ORDERS = "batchOrders";
    private static final String ORDER_IDS = "orderIdList";
    private static final String CLIENT_ORDER_IDS = "origClientOrderIdList";

    private final SymbolResolver symbols;
    private final OrderResource orders;
    private final RequestRateLimiter meter;

    public OrderBatchResource(final AsyncClusterClient port, final OrderResource orders, final RequestRateLimiter meter)
    {
        this.symbols = new SymbolResolver(port);
        this.orders = orders;
        this.meter = meter;
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v3/batchOrders", Permission.TRADE, this::place);
        router.signed("DELETE", "/api/v3/batchOrders", Permission.TRADE, this::cancel);
    }

    private interface ListReader<T>
    {
        List<T> read(String json) throws IOException;
    }

    private CompletableFuture<Void> place(final HttpCall call)
    {
        final List<List<FlatJsonParser.Field>> batch = mandatoryList(
            call.params(), ORDERS, FlatJsonParser::readObjects, "objects with the parameters of an order");
        call.params().requireAllRead();
        meter.countOrders(call, batch.size());
        return handleEach(call, batch, (part, fields) ->
        {
            fields.forEach((field) -> part.params().add(field.name(), field.values(), field.isList()));
            return orders.place(part);
        });
    }

    private CompletableFuture<Void> cancel(final HttpCall call)
    {
        final Params params = call.params();
        symbols.mandatoryInstrument(call);
        final String symbol = params.mandatory("symbol");
        final boolean isById = params.has(ORDER_IDS);
        if (isById && params.has(CLIENT_ORDER_IDS))
        {
            throw ApiErrors.notRequired(CLIENT_ORDER_IDS, "send " + ORDER_IDS + " or " + CLIENT_ORDER_IDS);
        }
        if (!isById && !params.has(CLIENT_ORDER_IDS))
        {
            throw OrderParams.unnamed(ORDER_IDS, CLIENT_ORDER_IDS);
        }
        final List<String> batch = mandatoryList(
            params, isById ? ORDER_IDS : CLIENT_ORDER_IDS, FlatJsonParser::readScalars, "ids");
        params.requireAllRead();
        return handleEach(call, batch, (part, id) ->
        {
            part.params().add("symbol", symbol);
            part.params().add(isById ? "orderId" : "origClientOrderId", id);
            return orders.cancel(part);
        });
    }

    /**
     * Sends all commands without waiting for replies. The thread that completes the last part also sends the response.
     */
    private static <T> CompletableFuture<Void> handleEach(
        final HttpCall call, final List<T> batch, final BiFunction<HttpCall, T, CompletableFuture<Void>> handler)
    {
        final List<CompletableFuture<HttpCall.PartResponse>> parts = new ArrayList<>(batch.size());
        for (final T element : batch)
        {
            parts.add(call.handlePart(parts.size(), (part) -> handler.apply(part, element)));
        }
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new)).thenRun(() -> call.replyJson(
            parts.stream().map((part) -> part.join().json()).collect(Collectors.joining(",", "[", "]"))));
    }

    private static <T> List<T> mandatoryList(
        final Params params, final String name, final ListReader<T> reader, final String elements)
    {
        final String json = params.mandatory(name);
        final List<T> list;
        try
        {
            list = reader.read(json);
        }
        catch (final IOException ex)
        {
            throw ApiErrors.invalid(name, "must be a JSON list of 1 to " + MAX_ORDERS + ' ' + elements);
        }
        if (list.isEmpty() || list.size() > MAX_ORDERS)
        {
            throw ApiErrors.invalid(name, "must have 1 to " + MAX_ORDERS + " elements, not " + list.size());
        }
        return list;
    }
}
