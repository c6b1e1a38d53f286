package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A WebSocket API client that signs as documented. Values are JSON, so strings include their quotes. */
final class ApiClient implements AutoCloseable
{
    private final SocketClient socket;

    ApiClient(final HttpFixture http, final String query)
    {
        this(http.port(), query);
    }

    ApiClient(final int port, final String query)
    {
        socket = new SocketClient(port, "/ws-api/v3" + query);
    }

    SocketClient socket()
    {
        return socket;
    }

    String ask(final String method, final Map<String, String> params)
    {
        return socket.ask("{\"id\":1,\"method\":\"" + method + "\",\"params\":" + json(params) + '}');
    }

    String askSigned(final String method, final Map<String, String> params, final NewKey key)
    {
        final Map<String, String> signed = new TreeMap<>(params);
        signed.put("apiKey", '"' + key.key() + '"');
        signed.put("timestamp", Long.toString(System.currentTimeMillis()));
        final String payload = signed.entrySet().stream()
            .map((param) -> param.getKey() + '=' + param.getValue().replace("\"", ""))
            .collect(Collectors.joining("&"));
        signed.put("signature", '"' + HttpFixture.sign(payload, key) + '"');
        return ask(method, signed);
    }

    private static String json(final Map<String, String> params)
    {
        return params.entrySet().stream().map((param) -> '"' + param.getKey() + "\":" + param.getValue())
            .collect(Collectors.joining(",", "{", "}"));
    }

    @Override
    public void close()
    {
        socket.close();
    }
}
