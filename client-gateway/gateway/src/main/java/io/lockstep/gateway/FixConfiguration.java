package io.lockstep.gateway;

import io.lockstep.gateway.api.ChainPolicy;
import io.lockstep.gateway.fix.FixLimits;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Rule;
import io.lockstep.settings.Setting;
import io.lockstep.settings.SettingValues;
import io.lockstep.settings.Settings;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The settings of the FIX listeners.
 *
 * @param ports the port of each session kind that is served; empty if FIX is off.
 * @param certificateFile null without TLS.
 * @param keepsOrderId whether all orders of a cancel-replace chain share one OrderID. The other APIs then resolve that
 *     id to the chain's latest order. This also applies on a gateway without a FIX port, because another gateway may
 *     have one.
 */
record FixConfiguration(
    String hosts,
    Map<SessionKind, Integer> ports,
    Path certificateFile,
    Path keyFile,
    FixLimits limits,
    boolean rejectsContradictions,
    boolean keepsOrderId,
    boolean sharesLogons)
{
    ChainPolicy chainPolicy()
    {
        return keepsOrderId ? ChainPolicy.LATEST_ORDER : ChainPolicy.OWN_ORDER;
    }

    /** The configuration keys. */
    static final class Keys
    {
        private final Map<SessionKind, Setting<Long>> ports = new EnumMap<>(SessionKind.class);
        private final Setting<String> host;
        private final Setting<Path> certificateFile;
        private final Setting<Path> keyFile;
        private final Setting<Long> maxSessions;
        private final Setting<Long> reservedSessions;
        private final Setting<Long> maxSessionsPerAccount;
        private final Setting<Long> maxMessages;
        private final Setting<Long> maxPendingBytes;
        private final Setting<String> contradictions;
        private final Setting<Boolean> keepsOrderId;
        private final Setting<Boolean> sharesLogons;

        Keys(final Settings keys)
        {
            for (final SessionKind kind : SessionKind.values())
            {
                ports.put(kind, keys.addOptional(
                    kind.portKey(), Rule.number(1, 65_535, ""), "none", "port of FIX " + kind.words() + " sessions"));
            }
            host = keys.addOptional(
                "fix.host", Rule.hosts(), "http.host", "addresses of the FIX ports; all but loopback need TLS");
            certificateFile = keys.addOptional("fix.tls.certificate.file", Rule.readableFile(),
                "http.tls.certificate.file", "PEM certificate chain of the FIX ports, leaf first");
            keyFile = keys.addOptional("fix.tls.key.file", Rule.readableFile(), "http.tls.key.file",
                "PEM private key of that certificate, PKCS#8");
            maxSessions = keys.add("fix.max.sessions", Rule.number(1, 65_535, ""), "256",
                "maximum FIX sessions; they also count towards http.max.connections");
            reservedSessions = keys.add("fix.reserved.sessions", Rule.number(0, 65_535, ""), "128",
                "FIX sessions beyond that maximum, each for an account's first session of a kind");
            maxSessionsPerAccount = keys.add("fix.max.sessions.per.account", Rule.number(1, 65_535, ""), "32",
                "maximum FIX sessions of each kind per account");
            maxMessages = keys.add("fix.max.messages.per.10.seconds", Rule.number(0, Integer.MAX_VALUE, "messages"),
                "1000000", "messages from a FIX session, above which it is logged out; 0 for no limit");
            maxPendingBytes = keys.add("fix.max.pending.bytes", Rule.number(262_144, 1_073_741_824, "bytes"),
                "4194304", "unsent backlog at which a slow FIX reader is disconnected");
            final Rule<String> ignoreOrReject = Rule.matching("ignore or reject", Pattern.compile("ignore|reject"));
            contradictions = keys.add(ChangedDefault.FIX_CONTRADICTIONS, ignoreOrReject,
                "the answer to an order whose Account(1) or Currency(15) contradicts its key or its symbol");
            keepsOrderId = keys.add(ChangedDefault.FIX_ORDER_ID, Rule.flag(),
                "whether a plain replacement keeps its OrderID(37), from feature level 8 on");
            sharesLogons = keys.add(ChangedDefault.FIX_SHARED_LOGON, Rule.flag(),
                "whether one address may use a signed Logon for each kind of session");
        }

        /** The arguments after the first are those of the HTTP server, which FIX inherits. */
        FixConfiguration of(
            final SettingValues values,
            final String httpHosts,
            final Path httpCertificateFile,
            final Path httpKeyFile,
            final int maxBodyBytes)
        {
            values.requireBothOrNone(certificateFile, keyFile);
            final boolean hasOwnCertificate = null != values.get(certificateFile);
            final Map<SessionKind, Integer> served = new EnumMap<>(SessionKind.class);
            ports.forEach((kind, port) ->
                served.put(kind, null == values.get(port) ? null : values.get(port).intValue()));
            served.values().removeIf((port) -> null == port);
            final FixConfiguration configuration = new FixConfiguration(
                null == values.get(host) ? httpHosts : values.get(host), served,
                hasOwnCertificate ? values.get(certificateFile) : httpCertificateFile,
                hasOwnCertificate ? values.get(keyFile) : httpKeyFile,
                new FixLimits(
                    values.getInt(maxSessions), values.getInt(reservedSessions), values.getInt(maxSessionsPerAccount),
                    values.get(maxMessages), maxBodyBytes, values.getInt(maxPendingBytes)),
                "reject".equals(values.get(contradictions)), values.get(keepsOrderId), values.get(sharesLogons));
            // Require TLS at start-up. Rejecting a plaintext Logon would be too late, because it has already exposed
            // the password.
            if (!served.isEmpty() && null == configuration.certificateFile() &&
                !Arrays.stream(configuration.hosts().split(",")).allMatch(Keys::isLoopback))
            {
                throw values.error(certificateFile, "is required, because a Logon may carry a password and " +
                    "FIX listens on " + configuration.hosts() + "; only loopback addresses are served without TLS");
            }
            return configuration;
        }

        private static boolean isLoopback(final String host)
        {
            try
            {
                return Arrays.stream(InetAddress.getAllByName(host.trim())).allMatch(InetAddress::isLoopbackAddress);
            }
            catch (final UnknownHostException ex)
            {
                return false;
            }
        }
    }
}
