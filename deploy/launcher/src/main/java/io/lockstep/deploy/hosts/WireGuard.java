package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.SecretFile;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.DurableFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.crypto.KeyAgreement;

/** Makes the keys and the wg-quick configurations of a full mesh between the hosts. */
final class WireGuard
{
    static final String INTERFACE = "lockstep";
    static final String UNIT = "wg-quick@" + INTERFACE + ".service";
    /** The largest multiple of 32 that fits the tunnel's MTU with the IP and UDP headers. */
    static final String DATAGRAM_BYTES = "1376";
    static final String NETWORK = "10.213.87.";

    private static final int MTU_BYTES = 1_420;
    private static final int MAX_PEERS = 254;
    private static final int KEY_BYTES = 32;
    private static final String X25519 = "X25519";
    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);

    private final ClusterDescription cluster;
    private final Path keys;

    /** Another machine in the tunnel. */
    record Peer(String publicKey, String address)
    {
    }

    /** @param keys the cluster's folder of keys. Missing private keys are created. */
    WireGuard(final ClusterDescription cluster, final Path keys)
    {
        this.cluster = cluster;
        this.keys = keys.resolve("wireguard");
    }

    static boolean isTunnelAddress(final String address)
    {
        return IntStream.rangeClosed(1, MAX_PEERS).anyMatch((number) -> address.equals(NETWORK + number));
    }

    /** Peers keep the addresses that they have. A new peer gets none that was in use just before. */
    static Map<String, String> assignAddresses(final List<String> peers, final Map<String, String> before)
    {
        final Map<String, String> assigned = new TreeMap<>();
        for (final String peer : peers)
        {
            assigned.put(peer, before.containsKey(peer) ? before.get(peer) :
                IntStream.rangeClosed(1, MAX_PEERS).mapToObj((number) -> NETWORK + number)
                    .filter((address) -> !before.containsValue(address) && !assigned.containsValue(address)).findFirst()
                    .orElseThrow(() -> new CommandFailure("--wireguard: the tunnel has " + MAX_PEERS +
                        " addresses, too few for " + peers.size() + " machines; name fewer SBE clients")));
        }
        return assigned;
    }

    /** Machines outside the cluster are peers of the hosts, but not of each other. */
    String configuration(final String self)
    {
        final List<String> hosts = cluster.hosts();
        final StringBuilder text = new StringBuilder("""
            # Written by lockstep cluster init for %s.
            [Interface]
            PrivateKey = %s
            Address = %s/24
            ListenPort = %d
            MTU = %d
            """.formatted(self, privateKey(self), cluster.tunnels().get(self), PortTable.WIREGUARD, MTU_BYTES));
        cluster.tunnels().forEach((peer, tunnelAddress) ->
        {
            if (!peer.equals(self) && (hosts.contains(self) || hosts.contains(peer)))
            {
                text.append("""

                    # %s
                    [Peer]
                    PublicKey = %s
                    AllowedIPs = %s/32
                    Endpoint = %s:%d
                    """.formatted(peer, publicKey(privateKey(peer)), tunnelAddress,
                    hosts.contains(peer) ? cluster.address(peer) : peer, PortTable.WIREGUARD));
            }
        });
        return text.toString();
    }

    boolean hasKey(final String peer, final String key)
    {
        return Files.exists(fileOf(peer)) && privateKey(peer).equals(key);
    }

    void replaceKey(final String peer, final String key)
    {
        DurableFiles.writeSecret(fileOf(peer), (key + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private String privateKey(final String peer)
    {
        if (!Files.exists(fileOf(peer)))
        {
            SecretFile.create(fileOf(peer), newKey() + "\n");
        }
        return HostFiles.read(fileOf(peer)).strip();
    }

    private Path fileOf(final String peer)
    {
        return keys.resolve(peer + ".key");
    }

    /** It is clamped (RFC 7748, section 5) as the kernel stores it, so a reload does not take it for another key. */
    static String newKey()
    {
        final byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        key[0] &= (byte)0xF8;
        key[KEY_BYTES - 1] = (byte)(key[KEY_BYTES - 1] & 0x7F | 0x40);
        return Base64.getEncoder().encodeToString(key);
    }

    /** A public key is the shared secret with the curve's base point (RFC 7748, section 6.1). */
    static String publicKey(final String privateKey)
    {
        try
        {
            final KeyFactory factory = KeyFactory.getInstance(X25519);
            final KeyAgreement agreement = KeyAgreement.getInstance(X25519);
            agreement.init(factory.generatePrivate(
                new XECPrivateKeySpec(NamedParameterSpec.X25519, Base64.getDecoder().decode(privateKey))));
            agreement.doPhase(
                factory.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BASE_POINT)), true);
            return Base64.getEncoder().encodeToString(agreement.generateSecret());
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
