package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.tools.ApiKey;
import java.util.Map;

/** The exchange under a smoke test, local or remote. Single-threaded. */
public interface SmokeTarget
{
    GatewayJsonClient http();

    /** Returns an API key with this permission: ADMIN or CASHIER. */
    ApiKey key(String permission);

    /** Requests a status page from every process, and returns the responses by process name. */
    Map<String, StatusPageClient.Answer> pages(String path);

    /** Returns the processes that are not ready, with reasons; empty if all are ready. */
    String notReady();

    /** Asserts that the trade has reached the stores. */
    void checkStored(CheckReporter checks, Trade trade);

    /** A trade's id, with the buyer's and the seller's account id, and an event that precedes it. */
    record Trade(Object id, long buyer, long seller, long afterEventSeq)
    {
    }
}
