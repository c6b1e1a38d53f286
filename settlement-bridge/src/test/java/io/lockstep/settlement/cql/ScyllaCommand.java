package io.lockstep.settlement.cql;

import io.lockstep.settlement.TestCertificate;
import io.lockstep.testing.TestPorts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The command line of the scylla program that LOCKSTEP_SCYLLA names, with two shards and with tablets enabled. */
public final class ScyllaCommand
{
    private static final String PROGRAM = System.getenv().getOrDefault("LOCKSTEP_SCYLLA", "");

    private ScyllaCommand()
    {
    }

    public static boolean isSet()
    {
        return !PROGRAM.isEmpty();
    }

    /** With a certificate the store has permissions, and serves TLS on {@code tlsPort}. */
    static List<String> of(
        final Path directory,
        final int port,
        final int tlsPort,
        final int storagePort,
        final boolean isForgetful,
        final TestCertificate certificate) throws IOException
    {
        final Path yaml = Files.writeString(directory.resolve("scylla.yaml"), """
            enable_tablets: true
            num_tokens: 4
            listen_address: 127.0.0.1
            rpc_address: 127.0.0.1
            seed_provider: [{class_name: SimpleSeedProvider, parameters: [{seeds: 127.0.0.1}]}]
            native_transport_port: %d
            storage_port: %d
            commitlog_sync_period_in_ms: %d
            commitlog_use_o_dsync: false
            flush_schema_tables_after_modification: false
            native_shard_aware_transport_port: %d
            api_port: 0
            prometheus_port: 0
            skip_wait_for_gossip_to_settle: 0
            ring_delay_ms: 0
            auto_snapshot: false
            """.formatted(port, storagePort, isForgetful ? 60_000 : 1_000, TestPorts.findPort()) +
            (null == certificate ? "" : """
            authenticator: PasswordAuthenticator
            authorizer: CassandraAuthorizer
            permissions_validity_in_ms: 100
            permissions_update_interval_in_ms: 100
            native_transport_port_ssl: %d
            client_encryption_options: {enabled: true, certificate: %s, keyfile: %s}
            """.formatted(tlsPort, certificate.pemFile(), certificate.keyFile())));
        return List.of(PROGRAM, "--options-file", yaml.toString(), "--workdir", directory.toString(), "--smp", "2",
            "--memory", "2G", "--overprovisioned", "--developer-mode", "1", "--unsafe-bypass-fsync", "1",
            "--max-networking-io-control-blocks", "1000");
    }
}
