package io.lockstep.gateway;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.cluster.ClusterAgent;
import io.lockstep.gateway.fix.FixApplication;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.fix.market.MarketDataApplication;
import io.lockstep.gateway.fix.market.ReferenceDataWatcher;
import io.lockstep.gateway.fix.order.OrderSessions;
import io.lockstep.gateway.fix.order.ReportPublisher;
import io.lockstep.gateway.report.ReportStore;
import io.lockstep.gateway.stream.StreamHub;

import java.util.EnumMap;
import java.util.Map;

/** Registers the application of each kind of FIX session. */
final class FixApplications
{
    private FixApplications()
    {
    }

    /** Call it before the agent runs, so that an application can observe the read model. */
    static Map<SessionKind, FixApplication.Factory> create(
        final ClusterAgent agent,
        final StreamHub hub,
        final ApiRequestFilter gate,
        final FixConfiguration fix,
        final ReportStore store)
    {
        final Map<SessionKind, FixApplication.Factory> applications = new EnumMap<>(SessionKind.class);
        final ReportPublisher reports = new ReportPublisher();
        agent.observe(reports);
        final OrderSessions orderSessions = new OrderSessions(
            agent, gate, reports, store, fix.rejectsContradictions(), fix.keepsOrderId());
        applications.put(SessionKind.ORDER_ENTRY, orderSessions::create);
        applications.put(SessionKind.DROP_COPY, orderSessions::create);

        final ReferenceDataWatcher data = new ReferenceDataWatcher();
        agent.observe(data);
        applications.put(SessionKind.MARKET_DATA, (session) -> new MarketDataApplication(session, agent, hub, data));

        return applications;
    }
}
