package io.lockstep.settlement.operations;

import io.lockstep.json.JsonFactories;
import io.lockstep.json.JsonNodes;
import io.lockstep.settings.testing.Fuzzer;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The streaming reader agrees with the documented rules applied to a JSON tree, and every answer is small JSON. */
class OperationParserFuzzTest
{
    private static final int INPUTS = 40_000;
    private static final long RECORD_TIME_MS = 1_700_000_000_000L;
    private static final int MAX_ANSWER_BYTES = 2_048;
    private static final String DEPOSIT = """
        {"type":"TransferIn","data":{"request_id":17,"user_id":1001,"asset_id":1,"amount":500,"timestamp":17976}}""";
    private static final String WITHDRAWAL = """
        {"x":[{"amount":1}],"data":{"request_id":"a-1","user_id":"7","asset_id":4096,"amount":"9223372036854775807",
        "note":{"amount":2,"b":null}},"type":"withdraw"}""";
    private static final Map<String, Boolean> IS_DEPOSIT = Map.of("transferin", true, "transfer_in", true,
        "deposit", true, "transferout", false, "transfer_out", false, "withdraw", false);
    private static final ObjectMapper TREES =
        JsonNodes.mapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    private final OperationParser reader = new OperationParser();
    private final AtomicInteger accepted = new AtomicInteger();

    @Test
    void shouldReadOrRejectEveryRecordAsTheModelDoes()
    {
        new Fuzzer("balance.operations").samples(DEPOSIT, WITHDRAWAL)
            .samples(List.of(
                DEPOSIT.getBytes(Charset.forName("UTF-16LE")), DEPOSIT.getBytes(Charset.forName("UTF-32BE"))))
            .tokens("{", "}", "[", "]", ",", ":", "\"", "null", "true", "0", "9", "-", ".5", "e9", "\\u0000", "\\ud800",
                "\\u0031", "\uFEFF", "\uD83D\uDE00", "\"amount\":1,", "\"data\":{},", "\"timestamp\":null,", " (",
                "9007199254740992", "9223372036854775808", "{\"a\":")
            .maxInputBytes(65_536).maxAllocation(512 * 1024, 64)
            .run(INPUTS, this::read, this::check);
        assertTrue(accepted.get() > INPUTS / 100, accepted + " records were accepted");
    }

    private Object read(final byte[] value)
    {
        try
        {
            return reader.read(value, RECORD_TIME_MS);
        }
        catch (final UnreadableOperationException ex)
        {
            return ex;
        }
    }

    private void check(final byte[] value, final Object result) throws IOException
    {
        final JsonNode tree = tree(value);
        final List<Object> expected = null == tree ? null : model(tree);
        if (result instanceof BalanceOperation it)
        {
            accepted.incrementAndGet();
            assertEquals(expected, List.of(it.isDeposit(), it.userId(), (long)it.assetId(), it.amount(),
                it.requestTimeNs() / 1_000_000));
            final JsonNode id = tree.path("data").path("request_id");
            assertTrue(it.requestId().matches("[\\w.:/-]{1,36}"), it.requestId());
            assertEquals(id, id.isString() ? TREES.valueToTree(it.requestId()) : TREES.readTree(it.requestId()));
            return;
        }
        final UnreadableOperationException ex = (UnreadableOperationException)result;
        assertTrue(null == expected || !hasValidId(tree.path("data").path("request_id")), ex.getMessage());
        final byte[] answer =
            AnswerEncoder.encode(
                0, 0, reader.requestId(), null, OperationAnswer.rejected(ex.code(), ex.getMessage(), 0));
        assertTrue(answer.length <= MAX_ANSWER_BYTES, answer.length + " bytes of answer");
        assertFalse(TREES.readTree(answer).get("success").booleanValue());
        assertEquals(ex.getMessage(), TREES.readTree(answer).get("message").stringValue());
    }

    /** A tree has lost the spelling of a fraction, so such an id is not judged. */
    private static boolean hasValidId(final JsonNode id)
    {
        return (id.isString() || id.isIntegralNumber()) && id.asString().matches("[\\w.:/-]{1,36}");
    }

    private static JsonNode tree(final byte[] value)
    {
        try
        {
            // A shared factory takes the byte 0xFF for padding of a name that it has met before.
            return TREES.readValue(
                JsonFactories.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build()
                    .createParser(ObjectReadContext.empty(), value),
                JsonNode.class);
        }
        catch (final JacksonException ex)
        {
            return null;
        }
    }

    /** Direction, user, asset, amount and time; null for a record that breaks a rule. */
    private static List<Object> model(final JsonNode tree)
    {
        final JsonNode data = tree.path("data");
        final Boolean isDeposit = IS_DEPOSIT.get(JsonNodes.text(tree.path("type")).toLowerCase(Locale.ROOT));
        final long userId = number(data.path("user_id"), (1L << 53) - 1);
        final long assetId = number(data.path("asset_id"), 4_096);
        final long amount = number(data.path("amount"), Long.MAX_VALUE);
        final long timeMs =
            data.hasNonNull("timestamp") ? number(data.get("timestamp"), Long.MAX_VALUE / 1_000_000) : RECORD_TIME_MS;
        return null == isDeposit || userId < 1 || assetId < 1 || amount < 1 || timeMs < 0 ?
            null : List.of(isDeposit, userId, assetId, amount, timeMs);
    }

    private static long number(final JsonNode node, final long max)
    {
        final boolean isWhole = (node.isString() || node.isIntegralNumber()) && node.asString().matches("[0-9]{1,19}");
        return isWhole && new BigInteger(node.asString()).compareTo(BigInteger.valueOf(max)) <= 0 ?
            Long.parseLong(node.asString()) : -1;
    }
}
