package io.lockstep.gateway.api;

import io.lockstep.json.Json;
import io.lockstep.util.UncheckedIo;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.json.Json.asObject;

/**
 * The OpenAPI document: {@code openapi.json}, and an operation for each route of {@code admin-routes.json}.
 * docs/internals/contributing.md describes the keys of a route.
 */
public final class OpenApiDocument
{
    private static final String TEXT = compose();

    private OpenApiDocument()
    {
    }

    public static String text()
    {
        return TEXT;
    }

    private static String compose()
    {
        final Map<String, Object> document = load("openapi.json");
        final Map<String, Object> paths = asObject(document.get("paths"));
        load("admin-routes.json").forEach((name, route) ->
        {
            final String method = name.split(" ")[0].toLowerCase(Locale.ROOT);
            Stream.of(name.split(" ")[1], (String)asObject(route).get("alias")).filter(Objects::nonNull).forEach(
                (path) -> asObject(paths.computeIfAbsent(path, (key) -> of()))
                    .put(method, operation(method, path, asObject(route))));
        });
        return Json.write(document);
    }

    private static Object operation(final String method, final String path, final Map<String, Object> route)
    {
        final List<Object> parameters = new ArrayList<>();
        asObject(route.getOrDefault("parameters", of())).forEach((name, declared) ->
            parameters.add(parameter(name, asObject(declared))));
        Stream.of(route.containsKey("page") ? "pageLimit cursor" : "get".equals(method) ? "" : "reason",
            "timestamp recvWindow signature routeSignature").flatMap(Pattern.compile(" ")::splitAsStream)
            .filter((name) -> !name.isEmpty()).forEach((name) -> parameters.add(reference("parameters", name)));
        final String permission = (String)route.get("permission");
        final String id = Stream.of(path.substring("/api/v1/".length()).split("[/_-]"))
            .map((word) -> Character.toUpperCase(word.charAt(0)) + word.substring(1)).collect(Collectors.joining()) +
            (path.equals(route.get("alias")) ? "OfUser" : "");
        final Object content = of("application/json", of("schema", response(route)));

        return of("tags", List.of(route.get("tag")), "summary", route.get("summary"), "operationId", method + id,
            "description", ("Needs the permission " + permission.replace("SUPPORT", "SUPPORT or ADMIN") + ". " +
            route.getOrDefault("note", "")).strip(),
            "security", List.of(of("apiKey", List.of(permission))), "x-example", route.getOrDefault("example", ""),
            "parameters", parameters, "responses",
            of("200", of("description", "Success.", "content", content), "default", reference("responses", "Refusal")));
    }

    private static Object parameter(final String name, final Map<String, Object> declared)
    {
        if (declared.get("shared") instanceof String shared)
        {
            return reference("parameters", shared);
        }
        final Map<String, Object> parameter = of("name", name, "in", "query");
        parameter.putAll(declared);
        parameter.keySet().removeAll(List.of("argument", "help"));
        parameter.put("schema", schema(declared.get("schema")));
        return parameter;
    }

    private static Object response(final Map<String, Object> route)
    {
        if (route.containsKey("page"))
        {
            return schema(of("fields", of("items", of("type", "array", "items", schema(route.get("page"))),
                "next", "string|null", "incomplete", "string|null")));
        }
        if (route.containsKey("applied"))
        {
            final Map<String, Object> fields = of("success", "boolean", "duplicate", "boolean", "eventSeq", "integer");
            fields.putAll(asObject(route.get("applied")));
            return schema(of("fields", fields));
        }
        return schema(route.get("returns"));
    }

    /** Expands a type, the name of a shared schema, or an object of required fields. All else is a JSON schema. */
    private static Object schema(final Object declared)
    {
        if (declared instanceof String type)
        {
            return Character.isUpperCase(type.charAt(0)) ? reference("schemas", type) :
                of("type", type.contains("|") ? List.of(type.split("\\|")) : type);
        }
        if (!asObject(declared).containsKey("fields"))
        {
            return declared;
        }
        final Map<String, Object> properties = of();
        asObject(asObject(declared).get("fields")).forEach((name, field) -> properties.put(name, schema(field)));
        return of("type", "object", "properties", properties, "required", List.copyOf(properties.keySet()),
            "additionalProperties", false);
    }

    private static Object reference(final String section, final String name)
    {
        return of("$ref", "#/components/" + section + '/' + name);
    }

    private static Map<String, Object> of(final Object... namesAndValues)
    {
        final Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2)
        {
            object.put((String)namesAndValues[i], namesAndValues[i + 1]);
        }
        return object;
    }

    private static Map<String, Object> load(final String name)
    {
        return asObject(Json.parse(UncheckedIo.resource(OpenApiDocument.class, name)));
    }
}
