package io.lockstep.gateway.conformance;

import java.util.HashMap;
import java.util.Map;

/**
 * The vocabulary that all checks share.
 *
 * @param shapes patterns of Binance's responses, by name.
 * @param requests abbreviated steps, by their first word.
 * @param methods WebSocket methods, by the HTTP method and path of their route.
 */
record Definitions(Map<String, String> shapes, Map<String, String> requests, Map<String, String> methods)
{
    static Definitions read(final String file)
    {
        final Definitions definitions = new Definitions(new HashMap<>(), new HashMap<>(), new HashMap<>());
        for (final Block block : Block.read(file))
        {
            final Map<String, String> entries = switch (block.title())
            {
                case "shapes" -> definitions.shapes;
                case "requests" -> definitions.requests;
                case "methods" -> definitions.methods;
                default -> throw block.error("unknown section " + block.title());
            };
            block.lines().stream().map((line) -> line.split(" = ", 2)).forEach((pair) -> entries.put(pair[0], pair[1]));
        }
        return definitions;
    }
}
