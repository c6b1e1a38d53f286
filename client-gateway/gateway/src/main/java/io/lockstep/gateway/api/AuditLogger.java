package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.Permission;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Logs every admin or cashier request that may change state, with its API key and parameters. The exchange keeps its
 * own audit record of the requests that reach the cluster. Stateless.
 */
final class AuditLogger
{
    private static final Logger LOGGER = LoggerFactory.getLogger("io.lockstep.gateway.audit");
    /** Authentication parameters, which are not logged. */
    private static final Set<String> PROOF = Set.of("timestamp", "recvWindow", "signature");

    private AuditLogger()
    {
    }

    static void follow(final HttpCall call, final Permission permission, final ApiKey key)
    {
        if ((Permission.ADMIN == permission || Permission.CASHIER == permission) && !"GET".equals(call.method()))
        {
            call.whenAnswered((httpStatus) -> write(call, key, httpStatus));
            call.reason(reason(call.params()));
        }
    }

    private static String reason(final Params params)
    {
        final String reason = params.optional("reason");
        final int length = null == reason ? 0 : reason.getBytes(StandardCharsets.UTF_8).length;
        final int maxLength = AttributedCommandEncoder.reasonLength();
        if (length > maxLength)
        {
            throw ApiErrors.invalid(
                "reason", "must have at most " + maxLength + " bytes in UTF-8, and has " + length);
        }
        return reason;
    }

    private static void write(final HttpCall call, final ApiKey key, final int httpStatus)
    {
        final LoggingEventBuilder line = LOGGER.atInfo()
            .addKeyValue("apiKey", key.key())
            .addKeyValue("address", null == call.address() ? "" : call.address().getHostAddress())
            .addKeyValue("request", call.method() + ' ' + call.path())
            .addKeyValue("httpStatus", httpStatus);
        call.params().forEach((name, values) ->
        {
            if (!PROOF.contains(name))
            {
                line.addKeyValue(name, String.join(",", values));
            }
        });
        line.log("administration");
    }
}
