package io.lockstep.gateway.conformance;

import java.util.List;

/**
 * One statement of Binance's documents, as steps on a market and accounts of its own.
 *
 * @param location file and line, for messages.
 * @param isOverWebSocket whether its HTTP requests are sent as the equivalent WebSocket methods.
 */
record Check(String group, String name, String location, List<String> steps, boolean isOverWebSocket)
{
    /** All checks share one address, so a request's weight can only be measured while no other check runs. */
    boolean isExclusive()
    {
        return steps.stream().anyMatch((step) -> step.matches("= (\\d+ )?weight .*"));
    }

    @Override
    public String toString()
    {
        return location + " [" + group + "] " + name;
    }
}
