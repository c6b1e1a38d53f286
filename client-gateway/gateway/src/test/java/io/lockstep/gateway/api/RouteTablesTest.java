package io.lockstep.gateway.api;

import io.lockstep.gateway.api.OpenApiTest.Operation;
import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The manual's tables of routes. {@link OpenApiTest} checks their source against the router. */
class RouteTablesTest
{
    /** Requests that reach the lowest and the highest weight of every route, with up to 100 symbols. */
    private static final List<String> QUERIES = List.of(
        "", "symbol=A", "orderId=1", "limit=5000", "computeCommissionRates=true", "symbols=" + ",".repeat(99),
        "batchOrders=" + "{".repeat(RequestWeights.MAX_BATCH_ORDERS),
        "orderIdList=" + ",".repeat(RequestWeights.MAX_BATCH_ORDERS));
    /** The page describes these once, for all routes. */
    private static final Set<String> COMMON =
        Set.of("timestamp", "recvWindow", "signature", "routeSignature", "reason");

    @ParameterizedTest
    @CsvSource({"http.md, Orders|Account|Wallet", "market-data.md, Market data|Transparency"})
    void shouldListTheRoutesOfTraders(final String page, final String tags) throws IOException
    {
        final StringBuilder table = new StringBuilder("| route | permission | weight | does |\n|---|---|---|---|\n");
        tagged(tags)
            .filter((route) -> !route.path().matches("/[def]api/.*") && !summary(route).matches("(Empty|Always).*"))
            .forEach((route) -> table.append("| `%s` | %s | %s | %s |\n".formatted(
                route.toString().replace("/api/v3/", ""), null == route.permission() ? "none" : route.permission(),
                weight(route), summary(route))));
        ManualTable.assertShows(Path.of("docs", "api", page), "routes", table.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "money, Money, CASHIER", "administration, Administration|Back office, ADMIN",
        "back office, Administration|Back office, SUPPORT", "keys, Keys, ADMIN|SUPPORT"})
    void shouldListTheRoutesOfStaff(final String name, final String tags, final String permissions) throws IOException
    {
        final StringBuilder table = new StringBuilder("| route | does | parameters |\n|---|---|---|\n");
        tagged(tags)
            .filter((route) -> route.permission().matches(permissions) && !route.path().startsWith("/api/v1/user/"))
            .forEach((route) -> table.append("| `%s` | %s | %s |\n".formatted(
                route.toString().replaceAll("/api/v1/(admin/)?", ""), summary(route), parameters(route))));
        ManualTable.assertShows(Path.of("docs", "api", "admin.md"), "routes of " + name, table.toString());
    }

    private static Stream<Operation> tagged(final String tags)
    {
        return OpenApiTest.operations().stream()
            .filter((route) -> route.described().at("/tags/0").asString().matches(tags));
    }

    private static String summary(final Operation route)
    {
        return route.described().get("summary").asString();
    }

    private static String weight(final Operation route)
    {
        final IntSummaryStatistics weights = QUERIES.stream().mapToInt((query) ->
        {
            final Params params = new Params();
            params.addEncoded(query);
            return RequestWeights.of(route.method(), route.path(), params);
        }).summaryStatistics();
        return weights.getMin() + (weights.getMin() == weights.getMax() ? "" : " to " + weights.getMax());
    }

    private static String parameters(final Operation route)
    {
        final List<String> cells = new ArrayList<>();
        for (final JsonNode reference : route.described().get("parameters"))
        {
            final JsonNode parameter = OpenApiTest.resolve(reference);
            final String name = parameter.get("name").asString();
            if (!COMMON.contains(name))
            {
                final List<String> values = new ArrayList<>();
                parameter.at("/schema/enum").forEach((value) -> values.add(value.asString()));
                cells.add((parameter.path("required").asBoolean() ? "**`%s`**" : "`%s`").formatted(name) +
                    (values.isEmpty() ? "" : " (" + String.join(", ", values) + ")"));
            }
        }
        return String.join(", ", cells);
    }
}
