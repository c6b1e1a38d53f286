package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.fix.FixMessage;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.Tags;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.InstrumentStatus;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Answers one session's SecurityStatusRequests, and reports each later change. Confined to its event loop. */
final class SecurityStatusPublisher implements Consumer<ReferenceData>
{
    private static final int SECURITY_STATUS_REQ_ID = 324;
    private static final int UNSOLICITED_INDICATOR = 325;
    private static final int SECURITY_TRADING_STATUS = 326;

    private final Map<String, Subscription> byRequestId = new LinkedHashMap<>();
    private final FixSession session;
    private final ReferenceDataWatcher watcher;
    /** Null until the first request. */
    private ReferenceData data;

    private record Subscription(String id, String symbol)
    {
    }

    private record Status(int code, String text)
    {
    }

    SecurityStatusPublisher(final FixSession session, final ReferenceDataWatcher watcher)
    {
        this.session = session;
        this.watcher = watcher;
    }

    void onRequest(final FixMessage request)
    {
        final Subscription asked =
            new Subscription(request.required(SECURITY_STATUS_REQ_ID), request.required(MarketDataTags.SYMBOL));
        final String type = request.required(MarketDataTags.SUBSCRIPTION_REQUEST_TYPE);
        if ("2".equals(type) != byRequestId.containsKey(asked.id()))
        {
            throw ApiErrors.invalid("SecurityStatusReqID (324)",
                ApiException.abbreviate(asked.id()) + ("2".equals(type) ? " names no subscription" : " is in use"));
        }
        if (null != byRequestId.remove(asked.id()))
        {
            return;
        }
        if ("1".equals(type))
        {
            if (byRequestId.size() >= MarketDataApplication.MAX_SUBSCRIPTIONS)
            {
                throw ApiErrors.invalid("SubscriptionRequestType (263)",
                    "a session may subscribe to " + MarketDataApplication.MAX_SUBSCRIPTIONS + " statuses");
            }
            byRequestId.put(asked.id(), asked);
        }
        data = null == data ? watcher.subscribe(this) : data;
        send(asked, false);
    }

    /** Called on the model's thread. */
    @Override
    public void accept(final ReferenceData changed)
    {
        if (session.isOpen())
        {
            session.channel().eventLoop().execute(() ->
            {
                final ReferenceData before = data;
                data = changed;
                byRequestId.values().stream().filter((each) -> !statusOf(each, before).equals(statusOf(each, data)))
                    .forEach((each) -> send(each, true));
            });
        }
    }

    void close()
    {
        watcher.unsubscribe(this);
    }

    private void send(final Subscription subscription, final boolean isChange)
    {
        final Status status = statusOf(subscription, data);
        session.send(session.message("f").add(SECURITY_STATUS_REQ_ID, subscription.id())
            .add(MarketDataTags.SYMBOL, subscription.symbol()).add(UNSOLICITED_INDICATOR, isChange)
            .add(SECURITY_TRADING_STATUS, status.code()).add(Tags.TEXT, status.text()));
    }

    private static Status statusOf(final Subscription subscription, final ReferenceData data)
    {
        final Instrument instrument = data.instrument(subscription.symbol());
        if (null == instrument)
        {
            return new Status(20, "UNKNOWN_SYMBOL");
        }
        final int code = switch (instrument.status())
        {
            case TRADING -> 17;
            case PRE_OPEN, POST_ONLY -> 21;
            case DELISTED -> 19;
            default -> 2;
        };
        return ClosureReason.NONE == data.closure() || InstrumentStatus.DELISTED == instrument.status() ?
            new Status(code, instrument.status().name()) : new Status(18, "EXCHANGE_CLOSED");
    }
}
