package io.lockstep.deploy.parts;

import io.lockstep.deploy.process.CommandFailure;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The gateway's heap and collector. The package's run script makes the same choices. */
final class GatewayHeap
{
    private static final String VARIABLE = "LOCKSTEP_GATEWAY_HEAP";
    private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,6})([mMgG])");
    /** A full serial collection of such a heap takes long enough to end the session with the cluster. */
    private static final long G1_FROM_MIB = 2_048;
    private static final long MIN_MIB = 256;

    private GatewayHeap()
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
        // A heap that grows stops all requests for a fifth of a second whenever it does.
        return mib < G1_FROM_MIB ? List.of("-Xms" + heap, "-Xmx" + heap, "-Xmn96m") :
            List.of("-Xms" + heap, "-Xmx" + heap, "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=50");
    }
}
