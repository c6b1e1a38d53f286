package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.fix.FixApplication;
import io.lockstep.gateway.fix.FixMessage;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.gateway.fix.market.MarketDataRejectException.Reason;
import io.lockstep.gateway.stream.MarketWatch;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.projection.Instrument;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import static io.lockstep.gateway.fix.market.MarketDataTags.LIMIT_COUNT;
import static io.lockstep.gateway.fix.market.MarketDataTags.LIMIT_MAX;
import static io.lockstep.gateway.fix.market.MarketDataTags.LIMIT_RESET_INTERVAL;
import static io.lockstep.gateway.fix.market.MarketDataTags.LIMIT_RESET_INTERVAL_RESOLUTION;
import static io.lockstep.gateway.fix.market.MarketDataTags.LIMIT_TYPE;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_REQ_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.NO_LIMIT_INDICATORS;
import static io.lockstep.gateway.fix.market.MarketDataTags.REQ_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.SECURITY_LIST_REQUEST_TYPE;
import static io.lockstep.gateway.fix.market.MarketDataTags.SECURITY_REQ_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.SUBSCRIPTION_REQUEST_TYPE;
import static io.lockstep.gateway.fix.market.MarketDataTags.SYMBOL;

/** Serves one market data session. Confined to the session's event loop. */
public final class MarketDataApplication implements FixApplication
{
    static final int MAX_SUBSCRIPTIONS = 1_000;

    private static final long ONE_SYMBOL = 0;

    private final FixSession session;
    private final AsyncClusterClient port;
    private final StreamHub hub;
    private final SecurityStatusPublisher statuses;
    private final List<MarketSubscription> subscriptions = new ArrayList<>();

    public MarketDataApplication(
        final FixSession session, final AsyncClusterClient port, final StreamHub hub, final ReferenceDataWatcher data)
    {
        this.statuses = new SecurityStatusPublisher(session, data);
        this.session = session;
        this.port = port;
        this.hub = hub;
    }

    @Override
    public boolean onMessage(final FixMessage message)
    {
        switch (message.type())
        {
            case "x" -> listInstruments(message);
            case "e" ->
            {
                requireReady();
                statuses.onRequest(message);
            }
            case "V" -> onRequest(message);
            case "XLQ" -> listLimits(message);
            default ->
            {
                return false;
            }
        }
        return true;
    }

    @Override
    public void onClose()
    {
        subscriptions.forEach(MarketSubscription::cancel);
        subscriptions.clear();
        statuses.close();
    }

    private void requireReady()
    {
        final String notReady = port.status().notReady();
        if (null != notReady)
        {
            throw ApiErrors.busy(notReady);
        }
    }

    private void listInstruments(final FixMessage message)
    {
        requireReady();
        final String id = message.required(SECURITY_REQ_ID);
        final Collection<Instrument> instruments = ONE_SYMBOL == message.requiredLong(SECURITY_LIST_REQUEST_TYPE) ?
            Stream.ofNullable(find(message.required(SYMBOL))).toList() : port.referenceData().instruments();
        session.send(FixProfile.BINANCE == session.profile() ?
            InstrumentListEncoder.binance(id, instruments) :
            InstrumentListEncoder.plain(id, session.id() + '.' + message.serialNumber(), instruments));
    }

    private void listLimits(final FixMessage message)
    {
        final boolean limitsMessages = session.maxMessages() > 0;
        final FixWriter response = session.message("XLR")
            .add(REQ_ID, message.required(REQ_ID)).add(NO_LIMIT_INDICATORS, limitsMessages ? 2 : 1);
        if (limitsMessages)
        {
            response.add(LIMIT_TYPE, '2').add(LIMIT_COUNT, session.messageCount()).add(LIMIT_MAX, session.maxMessages())
                .add(LIMIT_RESET_INTERVAL, FixSession.MESSAGE_WINDOW_SECONDS).add(LIMIT_RESET_INTERVAL_RESOLUTION, 's');
        }
        session.send(
            response.add(LIMIT_TYPE, '3').add(LIMIT_COUNT, subscriptions.size()).add(LIMIT_MAX, MAX_SUBSCRIPTIONS));
    }

    /**
     * Finds an instrument. An unknown symbol causes a session-level Reject in Binance's profile, and returns null in
     * the plain profile.
     */
    private Instrument find(final String symbol)
    {
        final Instrument instrument = port.referenceData().instrument(symbol);
        if (null == instrument && FixProfile.BINANCE == session.profile())
        {
            throw ApiErrors.unknownSymbol("Symbol (55) " + ApiException.abbreviate(symbol));
        }
        return instrument;
    }

    private void onRequest(final FixMessage message)
    {
        final String id = message.required(MD_REQ_ID);
        try
        {
            if ("2".equals(message.required(SUBSCRIPTION_REQUEST_TYPE)))
            {
                unsubscribe(id);
            }
            else
            {
                subscribe(MarketDataRequest.of(message, session.profile()));
            }
        }
        catch (final MarketDataRejectException ex)
        {
            session.send(ex.message(session.profile(), id));
        }
    }

    private List<MarketSubscription> subscriptionsOf(final String requestId)
    {
        return subscriptions.stream().filter((subscription) -> requestId.equals(subscription.requestId())).toList();
    }

    private void unsubscribe(final String id)
    {
        final List<MarketSubscription> ended = subscriptionsOf(id);
        if (ended.isEmpty())
        {
            throw new MarketDataRejectException(
                Reason.UNKNOWN_ID, "MDReqID (262): no subscription has the id " + ApiException.abbreviate(id));
        }
        ended.forEach(this::end);
    }

    private void end(final MarketSubscription subscription)
    {
        subscription.cancel();
        subscriptions.remove(subscription);
    }

    /** Starts all subscriptions of the request, or none. */
    private void subscribe(final MarketDataRequest request)
    {
        admit(request);
        final List<MarketSubscription> added = new ArrayList<>();
        for (final String symbol : request.symbols())
        {
            final Instrument instrument = find(symbol);
            if (null == instrument)
            {
                throw new MarketDataRejectException(
                    Reason.UNKNOWN_SYMBOL, "Symbol (55): no instrument is named " + ApiException.abbreviate(symbol));
            }
            for (final MarketWatch.Kind kind : request.kinds())
            {
                if (FixProfile.BINANCE == session.profile())
                {
                    requireNoneLike(instrument, kind);
                }
                added.add(new MarketSubscription(session, request, instrument, kind, this::end));
            }
        }
        subscriptions.addAll(added);
        added.forEach((subscription) -> subscription.start(hub));
    }

    private void admit(final MarketDataRequest request)
    {
        final String notReady = port.status().notReady();
        if (null != notReady)
        {
            throw new MarketDataRejectException(Reason.NOT_READY, "the gateway is not ready: " + notReady);
        }
        if (!subscriptionsOf(request.id()).isEmpty())
        {
            throw new MarketDataRejectException(
                Reason.DUPLICATE_ID, "MDReqID (262): " + ApiException.abbreviate(request.id()) + " is in use");
        }
        final int count = subscriptions.size() + request.symbols().size() * request.kinds().size();
        if (count > MAX_SUBSCRIPTIONS)
        {
            throw new MarketDataRejectException(Reason.TOO_MANY_SUBSCRIPTIONS,
                "a session may have " + MAX_SUBSCRIPTIONS + " subscriptions, not " + count);
        }
    }

    private void requireNoneLike(final Instrument instrument, final MarketWatch.Kind kind)
    {
        for (final MarketSubscription subscription : subscriptions)
        {
            if (subscription.isLike(instrument, kind))
            {
                throw new MarketDataRejectException(Reason.TOO_MANY_SUBSCRIPTIONS, "the subscription " +
                    ApiException.abbreviate(subscription.requestId()) + " already has this data of " +
                    instrument.compactSymbol());
            }
        }
    }
}
