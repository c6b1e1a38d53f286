package io.lockstep.gateway.conformance;

import io.lockstep.gateway.conformance.ConformanceExchange.Gateway;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Performs the steps of one check, and holds its market, accounts, connection and variables. Not thread-safe. */
final class StepRunner implements AutoCloseable
{
    private static final Pattern VARIABLE = Pattern.compile("(\\$[a-zA-Z]\\w*)([+-]\\d+)?");
    private static final Set<String> ACTORS =
        Set.of("public", "unsigned", "bob", "admin", "cashier", "reader", "uppercase", "Ed25519", "RSA");
    private static final int MAX_SKIPPED_MESSAGES = 20;

    private final ConformanceExchange exchange;
    private final Definitions definitions;
    private final Check check;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, Signer> signers = new HashMap<>();
    private BinanceClient client;
    private Gateway ownGateway;
    private int weightBefore;

    StepRunner(final ConformanceExchange exchange, final Definitions definitions, final Check check)
    {
        this.exchange = exchange;
        this.definitions = definitions;
        this.check = check;
        client = new BinanceClient(exchange.port());
        variables.put("$now", Long.toString(System.currentTimeMillis()));
        variables.put("$nowUs", variables.get("$now") + "000");
    }

    /** Returns the step's response, or null if it has none. */
    Response perform(final String step)
    {
        final String verb = step.split(" ")[0];
        final String rest = step.substring(verb.length()).strip();
        if (!variables.containsKey("$symbol"))
        {
            final String symbol = exchange.createMarket("market".equals(verb) ? paramsOf(wordsOf(rest)) : Map.of());
            variables.put("$symbol", symbol);
            final String stream = symbol.toLowerCase(Locale.ROOT);
            variables.put("$stream", stream);
            variables.put("$manyStreams", String.join("/", Collections.nCopies(1_024, stream + "@aggTrade")));
        }
        switch (verb)
        {
            case "market" -> assertEquals(check.steps().get(0), step, "market must be the first step");
            case "other-market" -> variables.put("$other", exchange.createMarket(Map.of()));
            case "gateway" -> useOwnGateway(paramsOf(wordsOf(rest)));
            case "stop-gateway" -> stopOwnGateway();
            case "open" -> client.open(substitute(rest));
            case "send" -> client.sendText(substitute(rest));
            case "trade" -> wordsOf(rest).forEach(this::tradeAt);
            case "repeat" -> repeat(Integer.parseInt(rest.split(" ")[0]), rest.split(" ", 2)[1]);
            case "ignoring" -> IntStream.range(0, Integer.parseInt(rest.split(" ")[0]))
                .forEach((i) -> request(rest.split(" ", 2)[1]));
            default ->
            {
                return "await".equals(verb) || "event".equals(verb) ? await(rest, "event".equals(verb)) : request(step);
            }
        }
        return null;
    }

    List<String> mismatches(final String pattern, final JsonNode document)
    {
        return new JsonPattern(substitute(pattern), definitions.shapes()).mismatches(document, variables);
    }

    /** The weight of the last request; only an exclusive check knows it. */
    int weightOf(final Response response)
    {
        return usedWeight(response) - weightBefore;
    }

    @Override
    public void close()
    {
        client.close();
        stopOwnGateway();
    }

    private Response request(final String step)
    {
        final List<String> words = wordsOf(step);
        final String given = ACTORS.contains(words.get(0)) ? words.remove(0) : "me";
        final int as = words.indexOf("as");
        final String name = as < 0 ? null : '$' + words.remove(as + 1);
        words.remove("as");
        final String abbreviated = "buy".equals(words.get(0)) || "sell".equals(words.get(0)) ?
            orderOf(words) : definitions.requests().get(words.get(0));
        if (null != abbreviated)
        {
            words.remove(0);
            words.addAll(0, wordsOf(abbreviated));
        }
        final String actor = ACTORS.contains(words.get(0)) ? words.remove(0) : given;
        final Signer signer = "public".equals(actor) ? null : signerOf(actor);
        final Map<String, String> params = paramsOf(words.subList(2, words.size()));
        if ("unsigned".equals(actor))
        {
            List.of("timestamp", "recvWindow", "signature").forEach((param) -> params.put(param, null));
        }
        if (check.isExclusive())
        {
            weightBefore = usedWeight(client.send("GET", "ping", Map.of(), null));
        }
        final String method = "call".equals(words.get(0)) ? words.get(1) :
            check.isOverWebSocket() && !words.get(1).startsWith("/") ? methodOf(words.get(0), words.get(1)) : null;
        final Response response = null == method ?
            client.send(words.get(0), words.get(1), params, signer) : client.call(method, params, signer);
        if (null != name)
        {
            final JsonNode body = response.body();
            variables.put(name, body.path(body.has("orderId") ? "orderId" : "orderListId").asString());
        }
        return response;
    }

    private String methodOf(final String httpMethod, final String path)
    {
        final String method = definitions.methods().get(httpMethod + ' ' + path);
        assertTrue(null != method, "no WebSocket method is defined for " + path);
        return method;
    }

    /** Expands {@code buy 2@100 [TYPE]}, and removes its size and type from the words. */
    private static String orderOf(final List<String> words)
    {
        final String[] size = words.remove(1).split("@");
        final boolean hasType = words.size() > 1 && words.get(1).matches("[A-Z_]+");
        final String type = hasType ? words.remove(1) : size.length > 1 ? "LIMIT" : "MARKET";
        return "POST order symbol side=" + words.get(0).toUpperCase(Locale.ROOT) + " type=" + type +
            " quantity=" + size[0] + (size.length > 1 ? " price=" + size[1] : "") +
            (type.endsWith("LIMIT") ? " timeInForce=GTC" : "");
    }

    private void tradeAt(final String price)
    {
        repeat(1, "bob sell 1@" + price);
        repeat(1, "bob buy 1@" + price + " selfTradePreventionMode=NONE");
    }

    private void repeat(final int count, final String step)
    {
        for (int i = 0; i < count; i++)
        {
            final Response response = request(step);
            assertEquals(200, response.status(), () -> step + ": " + response);
        }
    }

    private Response await(final String selector, final boolean isEvent)
    {
        for (int i = 0; i < MAX_SKIPPED_MESSAGES; i++)
        {
            final JsonNode message = client.nextMessage();
            final JsonNode body = isEvent ? message.path("event") : message;
            if (mismatches(selector, body).isEmpty())
            {
                return new Response(200, body, message);
            }
        }
        throw new AssertionError("none of " + MAX_SKIPPED_MESSAGES + " messages matches");
    }

    private void useOwnGateway(final Map<String, String> settings)
    {
        signerOf("me");
        ownGateway = exchange.launchGateway(settings);
        client = new BinanceClient(ownGateway.port());
    }

    private void stopOwnGateway()
    {
        CloseHelper.close(null == ownGateway ? null : ownGateway.server());
        ownGateway = null;
    }

    private Signer signerOf(final String actor)
    {
        if (!signers.containsKey(actor))
        {
            final Signer signer = switch (actor)
            {
                case "admin" -> ConformanceExchange.ADMIN;
                case "cashier" -> ConformanceExchange.CASHIER;
                case "me", "bob" -> ConformanceExchange.signerOf(Integer.parseInt(accountOf('$' + actor)));
                case "unsigned" -> signerOf("me");
                case "uppercase" -> new Signer(signerOf("me").apiKey(),
                    (payload) -> signerOf("me").signature().apply(payload).toUpperCase(Locale.ROOT));
                case "reader" -> createReadOnlyKey();
                default -> createKeyPair(actor);
            };
            signers.put(actor, signer);
        }
        return signers.get(actor);
    }

    private String accountOf(final String variable)
    {
        return variables.computeIfAbsent(variable, (name) -> Integer.toString(exchange.createAccount()));
    }

    private Signer createReadOnlyKey()
    {
        final JsonNode key = createKey("permissions=READ");
        return Signer.hmac(key.path("apiKey").asString(), key.path("secret").asString());
    }

    private Signer createKeyPair(final String algorithm)
    {
        try
        {
            final KeyPair pair = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
            final String publicKey = Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
            final JsonNode key = createKey("permissions=READ,TRADE publicKey=" + publicKey);
            return Signer.asymmetric(key.path("apiKey").asString(), pair.getPrivate());
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private JsonNode createKey(final String options)
    {
        final Response response =
            request("admin POST /api/v1/admin/api-keys accountId=$me clientOrderIdRule=BINANCE " + options);
        assertEquals(200, response.status(), () -> "a new key: " + response);
        variables.put("$key", response.body().path("apiKey").asString());
        return response.body();
    }

    private Map<String, String> paramsOf(final List<String> words)
    {
        final Map<String, String> params = new LinkedHashMap<>();
        for (final String word : words)
        {
            final String[] pair = substitute("symbol".equals(word) ? "symbol=$symbol" : word).split("=", 2);
            params.put(word.startsWith("-") ? word.substring(1) : pair[0], word.startsWith("-") ? null : pair[1]);
        }
        return params;
    }

    /** Replaces the bound variables. The others stay, for a pattern to bind. */
    private String substitute(final String text)
    {
        return VARIABLE.matcher(text).replaceAll((match) -> Matcher.quoteReplacement(valueOf(match)));
    }

    private String valueOf(final MatchResult match)
    {
        final String name = match.group(1);
        final String value = "$me".equals(name) || "$bob".equals(name) ? accountOf(name) : variables.get(name);
        if (null == value || null == match.group(2))
        {
            return null == value ? match.group() : value;
        }
        return Long.toString(Long.parseLong(value) + Long.parseLong(match.group(2)));
    }

    private static int usedWeight(final Response response)
    {
        return response.envelope().path("x-mbx-used-weight-1m").asInt();
    }

    private static List<String> wordsOf(final String text)
    {
        return new ArrayList<>(text.isBlank() ? List.of() : List.of(text.strip().split(" +")));
    }
}
