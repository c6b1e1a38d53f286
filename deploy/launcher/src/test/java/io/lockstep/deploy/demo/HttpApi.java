package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.tools.ApiKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Adapts {@link GatewayJsonClient} to the names that the tests in the package {@code released} are written against. */
public final class HttpApi
{
    private final GatewayJsonClient api;

    public record Key(String name, String secret)
    {
        public static Key read(final Path file)
        {
            final ApiKey key = ApiKey.read(file);
            return new Key(key.name(), key.secret());
        }
    }

    public record Reply(int code, Object body)
    {
        public Map<String, Object> json()
        {
            return new GatewayJsonClient.Reply(code, body).json();
        }

        public List<?> list()
        {
            return new GatewayJsonClient.Reply(code, body).list();
        }
    }

    public HttpApi(final int port)
    {
        api = new GatewayJsonClient(port);
    }

    public GatewayJsonClient.Reply signed(final Key key, final String method, final String path, final String... query)
    {
        return api.signed(new ApiKey(key.name(), key.secret()), method, path, query);
    }
}
