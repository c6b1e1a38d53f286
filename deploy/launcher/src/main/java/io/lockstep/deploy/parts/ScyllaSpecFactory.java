package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.probe.CqlReadinessProbe;
import io.lockstep.deploy.process.ProcessSpec;

import java.nio.file.Path;
import java.util.List;

/** Builds the configuration and command line of a ScyllaDB node that shares its machine. Stateless. */
final class ScyllaSpecFactory
{
    private ScyllaSpecFactory()
    {
    }

    /** @param node replica number, from 1. */
    static ProcessSpec spec(final Instance instance, final Path program, final int node)
    {
        final InstanceSettings settings = instance.settings();
        final String name = StoreLayout.process(Instance.CASSANDRA, node);
        final Path yaml = instance.config(name + "-scylla.yaml");
        return new ProcessSpec(
            name,
            List.of(program.toString(), "--options-file", yaml.toString(), "--workdir", instance.data(name).toString(),
                "--smp", "2", "--memory", "2G", "--overprovisioned", "--developer-mode", "1",
                "--max-networking-io-control-blocks", "1000"),
            instance.dir(),
            instance.log(name),
            settings.ports().cql() + ", run by " + program,
            new CqlReadinessProbe(settings.storeHost(node), settings.ports().cql()),
            0,
            () -> TextFile.write(yaml, renderYaml(settings, node)));
    }

    /**
     * Tablets are on, as in ScyllaDB's own file. The shard-aware port stays closed if only its TLS variant is set. The
     * REST API cannot be disabled, so it gets a free port. ScyllaDB measures a batch in memory, where it is several
     * times the bridge's cql.batch.bytes.
     */
    private static String renderYaml(final InstanceSettings settings, final int node)
    {
        return """
            cluster_name: lockstep
            num_tokens: 16
            enable_tablets: true
            seed_provider:
              - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                parameters:
                  - seeds: "%s"
            listen_address: %s
            rpc_address: %<s
            storage_port: %d
            native_transport_port: %d
            native_shard_aware_transport_port_ssl: 0
            prometheus_port: 0
            api_address: 127.0.0.1
            api_port: 0
            auto_snapshot: false
            batch_size_warn_threshold_in_kb: 512
            ring_delay_ms: 0
            skip_wait_for_gossip_to_settle: 0
            commitlog_sync: periodic
            commitlog_sync_period_in_ms: 1000
            commitlog_use_o_dsync: false
            """.formatted(settings.storeHost(1), settings.storeHost(node), settings.ports().cqlStorage(),
            settings.ports().cql()) + (settings.stores().isSecured() ? CassandraRingSettings.SECURITY : "");
    }
}
