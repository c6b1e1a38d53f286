package io.lockstep.deploy.parts.jvm;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.tools.roles.JvmDescription;
import io.lockstep.tools.roles.ProcessRole;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.lockstep.tools.roles.JvmDescription.GATEWAY_LARGE_HEAP;
import static io.lockstep.tools.roles.JvmDescription.GATEWAY_LARGE_HEAP_MIB;
import static io.lockstep.tools.roles.JvmDescription.GATEWAY_MIN_HEAP_MIB;
import static io.lockstep.tools.roles.JvmDescription.GATEWAY_SMALL_HEAP;

/** Makes the options for a role's heap and collector from its description, as the package's {@code bin/run} does. */
public final class HeapSizer
{
    private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,6})([mMgG])");

    private HeapSizer()
    {
    }

    public static List<String> options(final ProcessRole role, final Map<String, String> environment)
    {
        final JvmDescription jvm = JvmDescription.of(role);
        final String heap = jvm.maxHeapIn(environment);
        final List<String> options = new ArrayList<>(jvm.options());
        if (ProcessRole.GATEWAY == role)
        {
            final Matcher size = SIZE.matcher(heap);
            final long mib = !size.matches() ? 0 :
                Long.parseLong(size.group(1)) * ("g".equalsIgnoreCase(size.group(2)) ? 1_024 : 1);
            if (mib < GATEWAY_MIN_HEAP_MIB)
            {
                throw new CommandFailure(jvm.heapVariable() + " must be a size such as 768m or 4g, at least " +
                    GATEWAY_MIN_HEAP_MIB + "m, not " + heap);
            }
            // The heap size is fixed, because each resize pauses all requests for about 200 ms.
            options.add("-Xms" + heap);
            options.addAll(mib < GATEWAY_LARGE_HEAP_MIB ? GATEWAY_SMALL_HEAP : GATEWAY_LARGE_HEAP);
        }
        options.add("-Xmx" + heap);
        return options;
    }
}
