package io.lockstep.deploy.parts;

import io.lockstep.deploy.process.Readiness;

/** Probes the {@code /readyz} endpoint of a Lockstep process. */
record HttpReadinessProbe(String host, int port) implements Readiness
{
    @Override
    public String reasonNotReady()
    {
        final StatusPageClient.Answer answer = StatusPageClient.get(host, port, "/readyz");
        if (200 == answer.code())
        {
            return "";
        }
        return 0 == answer.code() ? "port " + port + " does not answer" : answer.body().strip();
    }

    @Override
    public boolean isFinal(final String reason)
    {
        return reason.contains(" HALTED: ") || reason.startsWith("the cluster was restored or replaced");
    }
}
