package io.lockstep.deploy.sandbox;

import java.util.List;

/** The host names and ports that programs for Binance have built in. */
final class BinanceHosts
{
    static final List<Integer> TLS_PORTS = List.of(443, 9443);

    static final List<String> NAMES = List.of(
        "api.binance.com", "api1.binance.com", "api2.binance.com", "api3.binance.com", "api4.binance.com",
        "api-gcp.binance.com", "stream.binance.com", "ws-api.binance.com",
        "data-api.binance.vision", "data-stream.binance.vision", "data.binance.com", "data-stream.binance.com",
        "testnet.binance.vision", "api1.testnet.binance.vision", "stream.testnet.binance.vision",
        "ws-api.testnet.binance.vision",
        "demo-api.binance.com", "demo-stream.binance.com", "demo-ws-api.binance.com",
        "api.binance.us", "stream.binance.us", "ws-api.binance.us",
        // Spot bots list these markets too at their start, and stop if the host is unknown.
        "fapi.binance.com", "dapi.binance.com", "eapi.binance.com", "papi.binance.com",
        "demo-fapi.binance.com", "demo-dapi.binance.com", "testnet.binancefuture.com");

    private BinanceHosts()
    {
    }
}
