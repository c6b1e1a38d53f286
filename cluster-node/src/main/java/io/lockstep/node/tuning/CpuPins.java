package io.lockstep.node.tuning;

import io.lockstep.settings.SettingsException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The CPUs to which agent threads are pinned. It uses {@code taskset}, because the JDK cannot set a thread's affinity.
 *
 * @param cpuByThread by the names of {@link Threading#threadNames}.
 */
public record CpuPins(Map<String, Integer> cpuByThread)
{
    public static final CpuPins NONE = new CpuPins(Map.of());

    private static final Pattern PIN = Pattern.compile(" *([a-z-]+) *: *([0-9]{1,4}) *");

    /** Returns null unless the text is a list of {@code thread:cpu} that names no thread twice. */
    public static CpuPins parse(final String text)
    {
        final Map<String, Integer> cpus = new LinkedHashMap<>();
        for (final String entry : text.split(",", -1))
        {
            final Matcher pin = PIN.matcher(entry);
            if (!pin.matches() || null != cpus.put(pin.group(1), Integer.valueOf(pin.group(2))))
            {
                return null;
            }
        }
        return new CpuPins(Collections.unmodifiableMap(cpus));
    }

    /**
     * Tries each CPU with a short-lived process, so that a wrong setting stops the start and not a running node.
     *
     * @throws SettingsException if this process may not use a CPU.
     */
    public void requireUsable()
    {
        cpuByThread.forEach((thread, cpu) -> taskset(thread, "-c", cpu.toString(), "true"));
    }

    /** @param threadIds returns the kernel's id of a thread. */
    public void apply(final UnaryOperator<String> threadIds)
    {
        cpuByThread.forEach((thread, cpu) -> taskset(thread, "-pc", cpu.toString(), threadIds.apply(thread)));
    }

    private static void taskset(final String thread, final String option, final String cpu, final String target)
    {
        final String failure = "cpu.pins: cannot pin " + thread + " to CPU " + cpu + ": ";
        try
        {
            final Process process =
                new ProcessBuilder("taskset", option, cpu, target).redirectErrorStream(true).start();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (0 != process.onExit().join().exitValue())
            {
                throw new SettingsException(failure + output.strip());
            }
        }
        catch (final IOException ex)
        {
            throw new SettingsException(failure + ex.getMessage() + "; taskset is part of util-linux");
        }
    }

    @Override
    public String toString()
    {
        return cpuByThread.entrySet().stream().map((pin) -> pin.getKey() + ':' + pin.getValue())
            .collect(Collectors.joining(","));
    }
}
