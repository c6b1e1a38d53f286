package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.tools.ApiKey;
import java.util.LinkedHashMap;
import java.util.Map;

/** The smoke test's view of an instance on this machine. Single-threaded. */
public record LocalSmokeTarget(Instance instance, LocalExchange exchange) implements SmokeTarget
{
    @Override
    public GatewayJsonClient http()
    {
        return new GatewayJsonClient(instance.settings().ports().gateway());
    }

    @Override
    public ApiKey key(final String permission)
    {
        return ApiKey.read(instance.apiKeyFile(permission));
    }

    @Override
    public Map<String, StatusPageClient.Answer> pages(final String path)
    {
        final PortLayout ports = instance.settings().ports();
        final Map<String, StatusPageClient.Answer> pages = new LinkedHashMap<>();
        for (int node = 0; node < ports.nodes().size(); node++)
        {
            pages.put(Instance.node(node), StatusPageClient.get(ports.nodeHost(node), ports.nodeHttp(node), path));
        }
        pages.put(Instance.GATEWAY, StatusPageClient.get(ports.gateway(), path));
        if (hasStores())
        {
            pages.put(Instance.BRIDGE, StatusPageClient.get(ports.bridge(), path));
        }
        return pages;
    }

    private boolean hasStores()
    {
        return exchange.runningNames().contains(Instance.BRIDGE);
    }

    @Override
    public String notReady()
    {
        return new SystemStatus(instance, exchange.supervisor()).notReady();
    }

    @Override
    public void checkStored(final CheckReporter checks, final Trade trade)
    {
        if (!hasStores())
        {
            return;
        }
        new DemoContext(checks, instance, exchange, null).awaitStores();
        final StoredTradeCheck stored = new StoredTradeCheck(checks, new StoreConnector(instance), trade);
        stored.checkRow();
        stored.checkRecord();
    }
}
