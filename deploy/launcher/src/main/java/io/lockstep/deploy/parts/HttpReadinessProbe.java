package io.lockstep.deploy.parts;

import io.lockstep.deploy.process.Readiness;

/** Probes the {@code /readyz} endpoint of a Lockstep process. */
final class HttpReadinessProbe implements Readiness
{
    private final String host;
    private final int port;

    HttpReadinessProbe(final String host, final int port)
    {
        this.host = host;
        this.port = port;
    }

    @Override
    public String reasonNotReady()
    {
        final StatusPageClient.Answer answer = StatusPageClient.get(host, port, "/readyz");
        if (200 == answer.code())
        {
            return "";
        }
        return 0 == answer.code() ? "port " + port + " is closed" : answer.body().strip();
    }
}
