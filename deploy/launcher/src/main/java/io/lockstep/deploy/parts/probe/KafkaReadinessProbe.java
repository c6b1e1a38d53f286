package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreUser;
import io.lockstep.deploy.process.Readiness;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;

/** Probes a broker with a metadata request, because its port accepts connections before it can serve clients. */
public record KafkaReadinessProbe(Instance instance, String host, int port) implements Readiness
{
    @Override
    public String reasonNotReady()
    {
        if (!TcpProbe.accepts(host, port))
        {
            return "port " + port + " is closed";
        }
        try (Admin admin = KafkaSecurity.admin(instance, host + ":" + port, StoreUser.OPERATOR))
        {
            return admin.describeCluster().nodes().get().isEmpty() ? "no broker is registered" : "";
        }
        catch (final ExecutionException ex)
        {
            return String.valueOf(ex.getCause().getMessage());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }
}
