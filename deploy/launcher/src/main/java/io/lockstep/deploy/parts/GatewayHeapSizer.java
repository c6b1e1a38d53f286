package io.lockstep.deploy.parts;

import io.lockstep.deploy.process.CommandFailure;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the gateway's heap size and garbage collector. Keep it consistent with the package's {@code bin/run}. */
final class GatewayHeapSizer
{
    private static final String VARIABLE = "LOCKSTEP_GATEWAY_HEAP";
    private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,6})([mMgG])");
    /** From this heap size on, a full serial collection can outlast the cluster session timeout. */
    private static final long G1_FROM_MIB = 2_048;
    private static final long MIN_MIB = 256;

    private GatewayHeapSizer()
    {
    }

    static List<String> options(final Map<String, String> environment)
    {
        final String heap = environment.getOrDefault(VARIABLE, "").isEmpty() ? "1g" : environment.get(VARIABLE);
        final Matcher size = SIZE.matcher(heap);
        final long mib = !size.matches() ? 0 :
            Long.parseLong(size.group(1)) * ("g".equalsIgnoreCase(size.group(2)) ? 1_024 : 1);
        if (mib < MIN_MIB)
        {
            throw new CommandFailure(VARIABLE + " must be a size such as 768m or 4g, at least 256m, not " + heap);
        }
        // The heap size is fixed, because each resize pauses all requests for about 200 ms.
        return mib < G1_FROM_MIB ? List.of("-Xms" + heap, "-Xmx" + heap, "-Xmn96m") :
            List.of("-Xms" + heap, "-Xmx" + heap, "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=50");
    }
}
