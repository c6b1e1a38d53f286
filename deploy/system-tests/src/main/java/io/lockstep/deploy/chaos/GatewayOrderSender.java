package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import io.lockstep.util.Threads;

import java.net.HttpURLConnection;
import java.util.List;

/**
 * Sends one small order at a time over HTTP, on its own thread, as a bot would. After a failure it turns to the next
 * gateway, as a load balancer would. Its history may be read once it is closed.
 */
final class GatewayOrderSender implements AutoCloseable
{
    private final ResponseMeter meter = new ResponseMeter();
    private final Thread thread = Threads.daemon("http-orders", this::run);
    private final List<GatewayJsonClient> gateways;
    private final CommandHistory history;
    private final ApiKey key;
    private volatile boolean isClosed;

    GatewayOrderSender(final Endpoints endpoints, final CommandHistory history)
    {
        this.history = history;
        gateways = endpoints.gateways().stream().map(Endpoints.Gateway::client).toList();
        key = Markets.createKey(gateways.get(0), endpoints.apiKey("ADMIN"), TrafficGenerator.SELLER, false);
        thread.start();
    }

    /** Counts only accepted orders. */
    ResponseMeter meter()
    {
        return meter;
    }

    private void run()
    {
        int current = 0;
        while (!isClosed)
        {
            final String id = history.nextId();
            final TrackedCommand command = history.add(TrackedCommand.Kind.SELL, System.nanoTime());
            // The price is above every bid, so the order expires at once.
            final GatewayJsonClient.Reply reply = gateways.get(current).signed(key, "POST", "/api/v3/order",
                "symbol", Markets.symbol(TrafficGenerator.INSTRUMENT), "side", "SELL", "type", "LIMIT", "quantity", "1",
                "timeInForce", "IOC", "price", "" + 2 * TrafficGenerator.PRICE, "newClientOrderId", id);
            if (HttpURLConnection.HTTP_OK == reply.code())
            {
                command.onAnswer(
                    TrackedCommand.Answer.APPLIED, Json.number(reply.json().get("orderId")), System.nanoTime());
                meter.onResponse();
            }
            else
            {
                current = (current + 1) % gateways.size();
            }
            Await.pause();
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        Await.until(Await.TIMEOUT_MS, () -> !thread.isAlive());
    }
}
