package io.lockstep.gateway.badday;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.RequestInterceptor;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.RequestDispatcher;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Injects the faults of bad days into requests to Binance's routes, over HTTP and the WebSocket API. Thread-safe. */
final class RequestFaultInjector implements RequestInterceptor
{
    private static final Pattern BINANCE_PATH = Pattern.compile("/(api/v3|[sfd]api)/");

    private final BadDayRegistry days;
    private final ApiKeyStore keys;
    private final RequestDispatcher gate;
    private final AtomicLong heldChars = new AtomicLong();

    RequestFaultInjector(final BadDayRegistry days, final ApiKeyStore keys, final RequestDispatcher gate)
    {
        this.days = days;
        this.keys = keys;
        this.gate = gate;
    }

    @Override
    public Router.Handler intercept(final HttpCall call, final String apiKey, final Router.Handler handler)
    {
        if (!BINANCE_PATH.matcher(call.path()).lookingAt())
        {
            return handler;
        }
        final ApiKey key = null != call.key() || null == apiKey ? call.key() : keys.find(apiKey);
        final BadDay day = days.onTraffic(null == key ? null : key.key(), call.address());
        if (null == day)
        {
            return handler;
        }
        final BotRequest request = BotRequest.of(call, null != key);
        final BadDay.Admission admission = admit(call, day, request);
        if (admission.is(Fault.UNKNOWN_LOST) || admission.is(Fault.UNKNOWN_PLACED))
        {
            // Binance does not invite a retry when the outcome is unknown.
            call.header("Retry-After", "");
        }
        if (admission.is(Fault.UNKNOWN_LOST))
        {
            throw ApiErrors.outcomeUnknown();
        }
        call.divert((client) -> new FaultyReplySink(day, request, admission, client, gate, heldChars));
        return handler;
    }

    private static BadDay.Admission admit(final HttpCall call, final BadDay day, final BotRequest request)
    {
        try
        {
            return day.admit(request);
        }
        catch (final ApiException ex)
        {
            if (ex.retryAfterSeconds() > 0)
            {
                call.header("X-MBX-USED-WEIGHT", Ban.WEIGHT_PER_MINUTE + 1);
                call.header("X-MBX-USED-WEIGHT-1M", Ban.WEIGHT_PER_MINUTE + 1);
            }
            throw ex;
        }
    }

    @Override
    public void admit(final String name, final ApiKey key, final InetAddress address)
    {
        final BadDay day = days.onTraffic(null == key ? null : key.key(), address);
        if (null != day)
        {
            day.requireNoBan(new BotRequest(name, Map.of(), null != key, null));
        }
    }

    @Override
    public long clockOffsetUs(final ApiKey key)
    {
        final BadDay day = days.of(key.key());
        return null == day ? 0 : day.clockOffsetMs() * 1_000;
    }
}
