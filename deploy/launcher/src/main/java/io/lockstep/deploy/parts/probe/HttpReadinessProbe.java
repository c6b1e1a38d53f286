package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.process.Readiness;
import io.lockstep.status.BridgeStatus;
import io.lockstep.status.StandbyStatus;
import java.util.Map;

/** Probes the {@code /readyz} endpoint of a Lockstep process. */
public record HttpReadinessProbe(String host, int port) implements Readiness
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
        final Map<String, Object> page = StatusPageClient.get(host, port, "/status").fields();
        // If the state has changed since the reason was read, the next probe has the reason that is worth printing.
        return (new BridgeStatus(page).needsOperator() || new StandbyStatus(page).hasDiverged()) &&
            reason.equals(reasonNotReady());
    }
}
