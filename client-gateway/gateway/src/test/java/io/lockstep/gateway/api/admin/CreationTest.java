package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.api.order.OrderRoutesTest;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A creation is distinguishable from a duplicate, and a generated account id is unique. */
class CreationTest
{
    private static final String ACCOUNT = "accounts?accountId=%d";
    private static final String ASSET = "assets?assetId=%d&code=NEW&scale=8";
    private static final String INSTRUMENT = "instruments?instrumentId=%d&symbol=NEW_USDT&baseAsset=BTC" +
        "&quoteAsset=USDT&priceScale=2&quantityScale=6&tickSize=0.01&maxPrice=1000&lotSize=0.000001" +
        "&maxQuantity=1000&minNotional=1&maxNotional=1000&makerFeeBps=10&takerFeeBps=20";
    private static final long FREE_ID = 77;

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.script.account(1);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private static Outcome applied(final boolean isDuplicate)
    {
        return Outcome.ofOrder(null, List.of(), 1, 0, isDuplicate);
    }

    private HttpResponse<String> post(final String request, final Outcome... outcomes)
    {
        final Iterator<Outcome> answers = List.of(outcomes).iterator();
        http.cluster.answer = (command) -> answers.next();
        final String[] parts = request.split("\\?", -1);
        return http.signed("POST", "/api/v1/admin/" + parts[0], parts[1], http.admin);
    }

    @ParameterizedTest
    @ValueSource(strings = {ACCOUNT, ASSET, INSTRUMENT})
    void shouldMarkARepeatAsADuplicate(final String request)
    {
        assertTrue(post(request.formatted(FREE_ID), applied(false)).body().contains("\"duplicate\":false"));
        assertTrue(post(request.formatted(FREE_ID), applied(true)).body().contains("true,\"duplicate\":true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {ACCOUNT, ASSET, INSTRUMENT})
    void shouldSucceedExclusivelyOnlyForANewId(final String request)
    {
        final String exclusive = request + "&exclusive=true";
        final HttpResponse<String> taken = post(exclusive.formatted(1), applied(true));
        assertError(409, -1130, taken);
        assertTrue(taken.body().contains("Id: 1 is taken"), taken.body());

        final Outcome copy = new Outcome(
            Outcome.Kind.APPLIED, RejectCode.NONE, null, 1, 0, null, List.of(), 0, 0, true, 0, 0, 0, true, null,
            0, PayoutState.NONE);
        assertTrue(post(exclusive.formatted(1), copy).body().contains("true,\"duplicate\":true"));
        assertEquals(200, post(exclusive.formatted(FREE_ID), applied(false)).statusCode());
        assertError(503, -1007, post(exclusive.formatted(FREE_ID), applied(true)));
    }

    @Test
    void shouldPickAgainUntilTheAccountIsCertainlyNew()
    {
        final String body = post(
            "accounts?feeGroupId=3", applied(true), OrderRoutesTest.rejected(RejectCode.ALREADY_EXISTS), applied(false))
            .body();

        final List<Long> ids = http.cluster.commands.stream().map(ClusterCommand::accountId).distinct().toList();
        assertEquals(3, ids.size());
        assertTrue(body.endsWith("\"accountId\":" + ids.get(2) + ",\"feeGroupId\":3}"), body);
    }

    @Test
    void shouldNameNoAccountWhileInDoubt()
    {
        assertError(503, -1007, post("accounts?", Outcome.of(Outcome.Kind.UNKNOWN, null)));
        http.cluster.answer = (command) -> applied(true);
        assertError(503, -1007, http.signed("POST", "/api/v1/admin/accounts", "", http.admin));
    }

    @Test
    void shouldNotTakeAnEmptyIdForAnAbsentOne()
    {
        assertError(400, -1102, post("accounts?accountId=", applied(false)));
        assertEquals(List.of(), http.cluster.commands);
    }
}
