package io.lockstep.gateway.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The OpenAPI document: {@code openapi.json}, and an operation for each route of {@code admin-routes.json}.
 * docs/internals/contributing.md describes the keys of a route.
 */
public final class OpenApiDocument
{
    private static final JsonFactory JSON = new JsonFactory();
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
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text).useDefaultPrettyPrinter())
        {
            final Map<String, Object> document = load("openapi.json");
            final Map<String, Object> paths = object(document.get("paths"));
            load("admin-routes.json").forEach((name, route) ->
            {
                final String method = name.split(" ")[0].toLowerCase(Locale.ROOT);
                Stream.of(name.split(" ")[1], (String)object(route).get("alias")).filter(Objects::nonNull).forEach(
                    (path) -> object(paths.computeIfAbsent(path, (key) -> of()))
                    .put(method, operation(method, path, object(route))));
            });
            write(document, json);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return text.toString();
    }

    private static Object operation(final String method, final String path, final Map<String, Object> route)
    {
        final List<Object> parameters = new ArrayList<>();
        object(route.getOrDefault("parameters", of())).forEach((name, declared) ->
            parameters.add(parameter(name, object(declared))));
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
            fields.putAll(object(route.get("applied")));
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
        if (!object(declared).containsKey("fields"))
        {
            return declared;
        }
        final Map<String, Object> properties = of();
        object(object(declared).get("fields")).forEach((name, field) -> properties.put(name, schema(field)));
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

    @SuppressWarnings("unchecked")
    private static Map<String, Object> object(final Object value)
    {
        return (Map<String, Object>)value;
    }

    private static Map<String, Object> load(final String name) throws IOException
    {
        try (JsonParser json = JSON.createParser(OpenApiDocument.class.getResourceAsStream(name)))
        {
            json.nextToken();
            return object(read(json));
        }
    }

    private static Object read(final JsonParser json) throws IOException
    {
        final JsonToken token = json.currentToken();
        if (JsonToken.START_OBJECT == token)
        {
            final Map<String, Object> object = of();
            while (JsonToken.END_OBJECT != json.nextToken())
            {
                final String name = json.currentName();
                json.nextToken();
                object.put(name, read(json));
            }
            return object;
        }
        if (JsonToken.START_ARRAY == token)
        {
            final List<Object> array = new ArrayList<>();
            while (JsonToken.END_ARRAY != json.nextToken())
            {
                array.add(read(json));
            }
            return array;
        }
        return token.isNumeric() ? json.getNumberValueExact() :
            token.isBoolean() ? (Object)json.getBooleanValue() : json.getValueAsString();
    }

    private static void write(final Object value, final JsonGenerator json) throws IOException
    {
        if (value instanceof Map<?, ?> object)
        {
            json.writeStartObject();
            for (final Map.Entry<?, ?> field : object.entrySet())
            {
                json.writeFieldName((String)field.getKey());
                write(field.getValue(), json);
            }
            json.writeEndObject();
        }
        else if (value instanceof List<?> array)
        {
            json.writeStartArray();
            for (final Object element : array)
            {
                write(element, json);
            }
            json.writeEndArray();
        }
        else
        {
            json.writeObject(value);
        }
    }
}
