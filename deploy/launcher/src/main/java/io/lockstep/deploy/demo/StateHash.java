package io.lockstep.deploy.demo;

import java.util.Map;

/** The hash of the exchange's state at one log position. */
record StateHash(String hash, String logPosition)
{
    /**
     * Names the nodes whose latest hash is another, or of another position. Empty if all agree.
     *
     * @param nodes the status page of every node, by name.
     */
    String dissent(final Map<String, Map<String, Object>> nodes)
    {
        final StringBuilder different = new StringBuilder();
        nodes.forEach((node, status) ->
        {
            final String told = status.get("stateHash") + " at " + status.get("stateHashLogPosition");
            if (!told.equals(hash + " at " + logPosition))
            {
                different.append(' ').append(node).append(' ').append(told);
            }
        });
        return different.toString();
    }
}
