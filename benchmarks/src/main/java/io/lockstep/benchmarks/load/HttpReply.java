package io.lockstep.benchmarks.load;

import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;

/**
 * The gateway's response to an order or a cancel. Immutable.
 *
 * @param fills number of fills in this response.
 * @param code Binance error code; 0 if accepted.
 * @param reject the exchange's reject code, or null.
 */
record HttpReply(boolean isAccepted, int fills, int code, String reject)
{
    /** Binance's error code for a command that was sent but not confirmed. */
    private static final int OUTCOME_UNKNOWN = -1007;
    private static final int CLIENT_ERRORS = 400;
    private static final int SERVER_ERRORS = 500;
    private static final int OK = 200;
    private static final JsonFactory JSON = JsonFactories.builder().build();

    /**
     * Parses a JSON response.
     *
     * @throws IOException if it is neither an order nor a Binance error.
     */
    static HttpReply parse(final int status, final byte[] body) throws IOException
    {
        int fills = 0;
        int code = 0;
        String reject = null;
        boolean hasOrder = false;
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body))
        {
            for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
            {
                if (token.isScalarValue())
                {
                    final String name = null == parser.currentName() ? "" : parser.currentName();
                    switch (name)
                    {
                        case "tradeId" -> fills++;
                        case "orderId" -> hasOrder = true;
                        case "code" -> code = parser.getIntValue();
                        case "reject" -> reject = parser.getString();
                        default ->
                        {
                        }
                    }
                }
            }
        }
        catch (final JacksonException ex)
        {
            throw JsonErrors.checked(ex);
        }
        if (OK == status && hasOrder)
        {
            return new HttpReply(true, fills, 0, null);
        }
        if (status >= CLIENT_ERRORS && 0 != code)
        {
            return new HttpReply(false, 0, code, reject);
        }
        throw new IOException("neither an order nor an error: status " + status);
    }

    boolean isUnknown()
    {
        return OUTCOME_UNKNOWN == code;
    }

    /**
     * Returns true for a reject: an error with an exchange reject code or a 4xx status. Other errors are gateway
     * failures.
     */
    boolean isRejected(final int status)
    {
        return !isAccepted && !isUnknown() && (null != reject || status < SERVER_ERRORS);
    }

    /** Reports this outcome to the listener. */
    void report(final int status, final ScheduledCommand command, final CommandOutcomeListener listener)
    {
        if (isAccepted)
        {
            listener.onAccepted(command);
            for (int i = 0; i < fills; i++)
            {
                listener.onTrade(command);
            }
            listener.onAnswered(command, CommandOutcomeListener.NO_EVENT_SEQ, null);
        }
        else if (isUnknown())
        {
            listener.onUnknown(command);
        }
        else if (isRejected(status))
        {
            listener.onAnswered(command, CommandOutcomeListener.NO_EVENT_SEQ, rejectCode());
        }
        else
        {
            listener.onError(command, "status " + status + ", code " + code);
        }
    }

    /** Returns the exchange's reject code, or else the Binance error code prefixed with "HTTP_". */
    String rejectCode()
    {
        return null == reject ? "HTTP_" + code : reject;
    }
}
