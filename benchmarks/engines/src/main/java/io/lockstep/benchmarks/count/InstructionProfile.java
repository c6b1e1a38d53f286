package io.lockstep.benchmarks.count;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/** The instructions of {@link InstructionCounter} by compiled method, which includes the methods inlined in it. */
public final class InstructionProfile
{
    /** A line of {@code jcmd Compiler.codelist}: id, tier, state, method, and the addresses of its code. */
    private static final Pattern METHOD = Pattern.compile(
        "(?m)^\\d+ (\\d) -?\\d+ (?:\\S*\\.)?([^\\s.(]+\\.[^\\s.(]+)\\(.* \\[\\w+, 0x(\\w+) - 0x(\\w+)]$");
    private static final String C2 = "C2 ";
    private static final String ELSEWHERE = "stubs, interpreter and native code";
    private static final int HEX = 16;

    private final Map<String, Long> counts = new HashMap<>();
    private final long total = InstructionCounter.count();

    private record Code(String name, long end)
    {
    }

    /**
     * Attributes the counted instructions to methods. Call it right after counting, before the JIT replaces compiled
     * code.
     */
    public InstructionProfile()
    {
        final TreeMap<Long, Code> methods = new TreeMap<>();
        for (final Matcher line = METHOD.matcher(codeList()); line.find();)
        {
            final String compiler = "4".equals(line.group(1)) ? C2 : "0".equals(line.group(1)) ? "JNI " : "C1 ";
            methods.put(Long.parseLong(line.group(3), HEX),
                new Code(compiler + line.group(2), Long.parseLong(line.group(4), HEX)));
        }
        for (long step = 0; step < total; step++)
        {
            final long address = InstructionCounter.address(step);
            final Map.Entry<Long, Code> code = methods.floorEntry(address);
            counts.merge(
                null != code && address < code.getValue().end ? code.getValue().name : ELSEWHERE, 1L, Long::sum);
        }
    }

    private static String codeList()
    {
        try
        {
            return (String)ManagementFactory.getPlatformMBeanServer()
                .invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), "compilerCodelist", null, null);
        }
        catch (final JMException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** The share of the instructions that C2 compiled, in percent. */
    public double optimisedPercent()
    {
        return 100.0 * counts.entrySet().stream().filter((method) -> method.getKey().startsWith(C2))
            .mapToLong(Map.Entry::getValue).sum() / total;
    }

    /** Returns a line for each method that averages at least one instruction per command, highest count first. */
    public List<String> lines(final int commands)
    {
        return counts.entrySet().stream().filter((method) -> method.getValue() >= commands)
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map((method) -> String.format(Locale.ROOT, "%,8d %s", method.getValue() / commands, method.getKey()))
            .toList();
    }
}
