package io.lockstep.gateway.conformance;

import tools.jackson.databind.node.IntNode;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs checks, and compares each response with Binance's, and with Lockstep's where a difference is listed. */
final class CheckRunner
{
    private static final Pattern EXPECTATION = Pattern.compile("(?:(\\d{3}) )?(?:(envelope|weight) )?(.+)");
    private static final Pattern ERROR = Pattern.compile("(-\\d{4})(?: (\".*\"))?");

    private final ConformanceExchange exchange;
    private final Definitions definitions;

    CheckRunner(final ConformanceExchange exchange, final Definitions definitions)
    {
        this.exchange = exchange;
        this.definitions = definitions;
    }

    /** Candles and rate limits start anew with each minute, so a check that fails across one runs once more. */
    Verdict run(final Check check)
    {
        final long minute = currentMinute();
        final Verdict verdict = runOnce(check);
        return null == verdict.failure() || minute == currentMinute() ? verdict : runOnce(check);
    }

    private Verdict runOnce(final Check check)
    {
        final Set<String> differences = new TreeSet<>();
        final List<String> steps = check.steps();
        String action = null;
        try (StepRunner runner = new StepRunner(exchange, definitions, check))
        {
            Response response = null;
            for (int i = 0; i < steps.size(); i++)
            {
                final String next = i + 1 < steps.size() ? steps.get(i + 1) : "";
                if (steps.get(i).startsWith("= "))
                {
                    final String[] but = next.startsWith("but ") ? next.split(" ", 3) : null;
                    compare(runner, response, steps.get(i).substring(2), but);
                    if (null != but)
                    {
                        differences.add(but[1]);
                        i++;
                    }
                    continue;
                }
                action = steps.get(i);
                response = runner.perform(action);
                if (null != response && !next.startsWith("= "))
                {
                    compare(runner, response, "any", null);
                }
            }
            return new Verdict(check, differences, null);
        }
        catch (final AssertionError | RuntimeException ex)
        {
            final String reason = ex instanceof AssertionError ? ex.getMessage() : ex.toString();
            return new Verdict(check, differences, action + "\n    " + reason);
        }
    }

    private static void compare(
        final StepRunner runner, final Response response, final String binance, final String[] but)
    {
        final List<String> mismatches = mismatches(runner, response, binance);
        if (null == but && !mismatches.isEmpty())
        {
            throw new AssertionError("unlisted difference: " + String.join("; ", mismatches) + "\n    got " + response);
        }
        if (null != but && mismatches.isEmpty())
        {
            throw new AssertionError("the difference '" + but[1] + "' no longer exists");
        }
        final List<String> deviations = null == but ? List.of() : mismatches(runner, response, but[2]);
        if (!deviations.isEmpty())
        {
            throw new AssertionError("the difference '" + but[1] + "' has changed: " + String.join("; ", deviations) +
                "\n    got " + response);
        }
    }

    private static List<String> mismatches(final StepRunner runner, final Response response, final String expectation)
    {
        final Matcher parts = EXPECTATION.matcher(expectation);
        if (!parts.matches())
        {
            throw new IllegalArgumentException("malformed expectation: " + expectation);
        }
        final Matcher error = ERROR.matcher(parts.group(3));
        final String pattern = !error.matches() ? parts.group(3) :
            "{code:" + error.group(1) + " msg:" + (null == error.group(2) ? "str" : error.group(2)) + '}';
        final int status = null != parts.group(1) ? Integer.parseInt(parts.group(1)) : error.matches() ? 400 : 200;
        if (status != response.status())
        {
            return List.of("status is " + response.status() + ", not " + status);
        }
        final String part = String.valueOf(parts.group(2));
        return runner.mismatches(pattern, switch (part)
        {
            case "envelope" -> response.envelope();
            case "weight" -> IntNode.valueOf(runner.weightOf(response));
            default -> response.body();
        });
    }

    private static long currentMinute()
    {
        return TimeUnit.MILLISECONDS.toMinutes(System.currentTimeMillis());
    }
}
