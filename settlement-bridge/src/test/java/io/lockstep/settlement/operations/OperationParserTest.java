package io.lockstep.settlement.operations;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OperationParserTest
{
    private static final String DATA = "'request_id':17,'user_id':1001,'asset_id':1,'amount':500";
    private static final long RECORD_TIME_MS = 1_700_000_000_000L;

    private final OperationParser reader = new OperationParser();

    private BalanceOperation read(final String json) throws UnreadableOperationException
    {
        return reader.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), RECORD_TIME_MS);
    }

    @Test
    void shouldReadWhatTheOldSystemSends() throws UnreadableOperationException
    {
        assertEquals(
            new BalanceOperation(true, "17", 1001, 1, 500, 1_765_315_724_848_000_000L, true),
            read("{'type':'TransferIn','data':{" + DATA + ",'timestamp':1765315724848}}"));
        assertFalse(read("{'type':'TransferOut','data':{" + DATA + "}}").isDeposit());
        assertEquals(RECORD_TIME_MS * 1_000_000, read("{'type':'deposit','data':{" + DATA + "}}").requestTimeNs());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "'request_id':18446744073709551615,'user_id':1,'asset_id':1,'amount':1 | 18446744073709551615/1/1/1",
        "'request_id':'abcdefghijklmnopqrstuvwxyz-_.:/01234','user_id':'9007199254740991','asset_id':4096," +
            "'amount':'9223372036854775807','more':[{'x':1}] | " +
            "abcdefghijklmnopqrstuvwxyz-_.:/01234/9007199254740991/4096/9223372036854775807"})
    void shouldReadTheBoundsOfEveryField(final String data, final String expected) throws UnreadableOperationException
    {
        final BalanceOperation it = read("{'type':'TransferIn','data':{" + data + "}}");
        assertEquals(expected, it.requestId() + '/' + it.userId() + '/' + it.assetId() + '/' + it.amount());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "'amount':500 | 'amount':0 | amount: must be a whole number from 1 to 9223372036854775807, not 0",
        "'amount':500 | 'amount':-1 | amount: must be a whole number from 1 to 9223372036854775807, not -1",
        "'amount':500 | 'amount':1.5 | amount: must be a whole number from 1 to 9223372036854775807, not 1.5",
        "'amount':500 | 'amount':9223372036854775808 | " +
            "amount: must be a whole number from 1 to 9223372036854775807, not 9223372036854775808",
        "'amount':500 | 'amount':18446744073709551616 | " +
            "amount: must be a whole number from 1 to 9223372036854775807, not 18446744073709551616",
        "'amount':500 | 'amount':null | amount: must be a whole number from 1 to 9223372036854775807, not missing",
        "'amount':500 | 'amount':[5] | amount: must be a whole number from 1 to 9223372036854775807, not [",
        "1001 | 0 | user_id: must be a whole number from 1 to 9007199254740991, not 0",
        "1001 | 9007199254740992 | user_id: must be a whole number from 1 to 9007199254740991, not 9007199254740992",
        "'asset_id':1 | 'asset_id':4097 | asset_id: must be a whole number from 1 to 4096, not 4097",
        "17 | '' | request_id: must be 1 to 36 of A-Z a-z 0-9 - _ . : /, not empty",
        "17 | 'a b' | request_id: must be 1 to 36 of A-Z a-z 0-9 - _ . : /, not a b",
        "17 | '\\ud800' | request_id: must be 1 to 36 of A-Z a-z 0-9 - _ . : /, not ?",
        "17, | 17,'timestamp':9223372036855, | " +
            "timestamp: must be a whole number from 0 to 9223372036854, not 9223372036855",
        "TransferIn | Transfer | type: must be TransferIn or TransferOut, not Transfer",
        "'type' | 'kind' | type: must be TransferIn or TransferOut, not missing",
        "'data' | 'date' | request_id: must be 1 to 36 of A-Z a-z 0-9 - _ . : /, not missing",
        "{'type' | ['type' | the record: must be a JSON object, not [",
        "}} | }}} | the record: must be JSON; at byte 87: Unexpected close marker '}': no open Object to close",
        "}} | }}5 | the record: must end with the JSON object, not go on with 5",
        "500 | 500,'amount':50000 | the record: must be JSON; at byte 94: Duplicate field 'amount'"})
    void shouldNameFieldLimitAndValue(final String part, final String instead, final String message)
    {
        final String json = "{'type':'TransferIn','data':{" + DATA + "}}";
        assertTrue(json.contains(part));
        final String refusal = assertThrows(
            UnreadableOperationException.class, () -> read(json.replace(part, instead))).getMessage();
        assertEquals(message, refusal);
    }

    @Test
    void shouldRefuseWhatIsNoJson()
    {
        assertEquals("the record: must be a JSON object, not empty",
            assertThrows(UnreadableOperationException.class, () -> reader.read(null, 0)).getMessage());
        assertEquals("timestamp: must be a whole number from 0 to 9223372036854, not missing",
            assertThrows(UnreadableOperationException.class, () -> reader.read(("{\"type\":\"TransferIn\",\"data\":{" +
                DATA.replace('\'', '"') + "}}").getBytes(StandardCharsets.UTF_8), -1)).getMessage());
    }
}
