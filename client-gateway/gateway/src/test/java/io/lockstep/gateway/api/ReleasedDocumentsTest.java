package io.lockstep.gateway.api;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Every parameter, field, type and enum value of a released OpenAPI or AsyncAPI document is in today's. Other tests
 * hold today's documents against the gateway.
 */
class ReleasedDocumentsTest
{
    /** They group schemas, and do not appear in a message. */
    private static final Set<String> TRANSPARENT = Set.of("oneOf", "anyOf", "allOf", "schema", "content");

    static List<Path> releasedDocuments() throws IOException
    {
        return documents(Path.of("src", "test", "resources", "released"));
    }

    private static List<Path> documents(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.walk(folder))
        {
            return files.filter((file) -> file.toString().endsWith("api.json")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releasedDocuments")
    void shouldKeepEverythingThatWasDescribed(final Path released) throws IOException
    {
        final Set<String> gone = promises(Files.readString(released));
        assertTrue(gone.size() > 500, "promises: " + gone.size());
        gone.removeAll(promises(released.endsWith("openapi.json") ? OpenApiDocument.text() :
            Files.readString(Path.of("src/main/resources/io/lockstep/gateway/api/asyncapi.json"))));
        assertEquals(Set.of(), gone);
    }

    private static Set<String> promises(final String text) throws IOException
    {
        final JsonNode document = new ObjectMapper().readTree(text);
        final Set<String> promises = new TreeSet<>();
        collect(document, document.has("paths") ? document.get("paths") : document.get("channels"), "", promises);
        return promises;
    }

    private static void collect(
        final JsonNode document, final JsonNode node, final String path, final Set<String> promises)
    {
        if (node.has("$ref"))
        {
            collect(document, document.at(node.get("$ref").asString().substring(1)), path, promises);
        }
        else if (node.isArray())
        {
            node.forEach((item) -> collect(document, item, path, promises));
        }
        else if (node.isObject())
        {
            final String named = node.has("in") ? path + ' ' + node.path("name").asString() : path;
            promises.add(named);
            node.properties().stream().filter((field) -> !field.getKey().startsWith("example")).forEach((field) ->
                collect(document, field.getValue(),
                TRANSPARENT.contains(field.getKey()) ? named : named + ' ' + field.getKey(), promises));
        }
        else if (path.matches(".* (type|enum|const|address)"))
        {
            promises.add(path + ' ' + node.asString());
        }
    }
}
