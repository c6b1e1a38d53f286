package io.lockstep.gateway.api;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.RejectCode;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

/**
 * Finds the instrument filters that an order breaks, each with its limit and the order's value. Only the exchange
 * accepts or rejects a real order. This class checks test orders and explains the exchange's rejects.
 */
public final class OrderFilterChecker
{
    private static final long MAX_ICEBERG_PARTS = 100;
    private static final int BPS_PER_ONE = 10_000;
    private static final int BPS_PER_PERCENT_SCALE = 2;

    private final OrderRequest order;
    private final Instrument instrument;
    private final List<Failure> failures = new ArrayList<>();

    /** A broken rule. {@code filter} is Binance's filter name if the reject code does not imply it, otherwise null. */
    public record Failure(RejectCode reject, String filter, String detail)
    {
        public ApiException error()
        {
            final ApiException error = RejectCodeMapper.errorOf(reject, RejectCodeMapper.Request.COMMAND, detail);
            return null == filter ? error : new ApiException(
                error.httpStatus(), error.code(), "Filter failure: " + filter, detail, reject);
        }
    }

    private OrderFilterChecker(final OrderRequest order, final Instrument instrument)
    {
        this.order = order;
        this.instrument = instrument;
    }

    /**
     * The rules that an order breaks, in the order of the exchange's checks.
     *
     * @param model supplies the last price, the open orders and the time; null skips the rules that need them.
     */
    public static List<Failure> failures(final OrderRequest order, final Instrument instrument, final ReadModel model)
    {
        final OrderFilterChecker filters = new OrderFilterChecker(order, instrument);
        if (null != model && OrderInfo.NONE != order.expireTimeNs() && order.expireTimeNs() <= model.clusterTimeNs())
        {
            filters.fail(RejectCode.INVALID_EXPIRY, "goodTillDate: " + NANOSECONDS.toMillis(order.expireTimeNs()) +
                " is not after the exchange's time " + NANOSECONDS.toMillis(model.clusterTimeNs()));
        }
        filters.checkPrice("price", order.price());
        if (null != model && !OrderInfo.isConditional(order.orderType()))
        {
            filters.checkBand(model);
        }
        filters.checkPrice("stopPrice", order.stopPrice());
        if (OrderInfo.NONE != order.quoteQuantity() && order.quoteQuantity() <= 0)
        {
            filters.fail(RejectCode.INVALID_QUANTITY, "quoteOrderQty: must be more than 0");
        }
        filters.checkQuantity();
        filters.checkDisplay();
        if (null != model)
        {
            filters.checkOpenOrders(model.account(order.accountId()));
        }
        filters.checkNotional();
        return filters.failures;
    }

    /**
     * The first broken rule that depends only on the instrument, or null. The instrument's rules can change between two
     * copies of a request, so this alone must not reject a real order.
     */
    public static Failure firstFailure(final OrderRequest order, final Instrument instrument)
    {
        final List<Failure> failures = failures(order, instrument, null);

        return failures.isEmpty() ? null : failures.get(0);
    }

    private void fail(final RejectCode reject, final String detail)
    {
        failures.add(new Failure(reject, null, detail));
    }

    private void checkPrice(final String name, final long price)
    {
        if (OrderInfo.NONE == price)
        {
            return;
        }
        if (price < instrument.minPrice())
        {
            fail(RejectCode.INVALID_PRICE, name + ": " + price(price) + " is below minPrice " +
                price(instrument.minPrice()));
        }
        else if (price > instrument.maxPrice())
        {
            fail(RejectCode.INVALID_PRICE, name + ": " + price(price) + " is above maxPrice " +
                price(instrument.maxPrice()));
        }
        else if (0 != price % instrument.tickSize())
        {
            fail(RejectCode.PRICE_NOT_ON_TICK, name + ": " + price(price) + " is not a multiple of tickSize " +
                price(instrument.tickSize()));
        }
    }

    /** The band is centred on the last trade. Before the first trade, only the exchange knows its centre. */
    private void checkBand(final ReadModel model)
    {
        final long lastPrice = model.book(instrument.instrumentId()).effectiveLastPrice();
        if (0 == instrument.priceBandBps() || 0 == lastPrice || OrderInfo.NONE == order.price())
        {
            return;
        }
        final long tickSize = instrument.tickSize();
        final long distance = Math.max(tickSize, lastPrice / BPS_PER_ONE * instrument.priceBandBps() +
            lastPrice % BPS_PER_ONE * instrument.priceBandBps() / BPS_PER_ONE);
        final long lowest = withinLimits(-Math.floorDiv(distance - lastPrice, tickSize) * tickSize);
        final long highest =
            withinLimits((lastPrice + Math.min(distance, Long.MAX_VALUE - lastPrice)) / tickSize * tickSize);
        // A price that only breaks the tick or a limit has its own failure.
        if (Math.abs(order.price() - lastPrice) > distance && (order.price() < lowest || order.price() > highest))
        {
            fail(RejectCode.PRICE_OUTSIDE_BAND, "price: " + price(order.price()) + " is more than " +
                Decimals.toText(instrument.priceBandBps(), BPS_PER_PERCENT_SCALE) + " % from the last price " +
                price(lastPrice) + "; allowed is " + price(lowest) + " to " + price(highest));
        }
    }

    private long withinLimits(final long price)
    {
        return Math.max(instrument.minPrice(), Math.min(instrument.maxPrice(), price));
    }

    private void checkQuantity()
    {
        final long quantity = order.quantity();
        if (OrderInfo.NONE == quantity)
        {
            return;
        }
        if (quantity < instrument.minQuantity())
        {
            fail(RejectCode.INVALID_QUANTITY, "quantity: " + quantity(quantity) + " is below minQty " +
                quantity(instrument.minQuantity()));
        }
        else if (quantity > instrument.maxQuantity())
        {
            fail(RejectCode.INVALID_QUANTITY, "quantity: " + quantity(quantity) + " is above maxQty " +
                quantity(instrument.maxQuantity()));
        }
        else if (0 != quantity % instrument.lotSize())
        {
            fail(RejectCode.QUANTITY_NOT_ON_LOT, "quantity: " + quantity(quantity) +
                " is not a multiple of stepSize " + quantity(instrument.lotSize()));
        }
    }

    private void checkDisplay()
    {
        final long display = order.displayQuantity();
        if (OrderInfo.NONE == display)
        {
            return;
        }
        if (display < instrument.minQuantity())
        {
            fail(RejectCode.INVALID_QUANTITY, "icebergQty: " + quantity(display) + " is below minQty " +
                quantity(instrument.minQuantity()));
        }
        else if (OrderInfo.NONE != order.quantity() && display <= (order.quantity() - 1) / MAX_ICEBERG_PARTS)
        {
            failures.add(new Failure(RejectCode.INVALID_QUANTITY, "ICEBERG_PARTS", "icebergQty: " +
                quantity(display) + " splits quantity " + quantity(order.quantity()) + " into more than " +
                MAX_ICEBERG_PARTS + " parts"));
        }
        else if (0 != display % instrument.lotSize())
        {
            fail(RejectCode.QUANTITY_NOT_ON_LOT, "icebergQty: " + quantity(display) +
                " is not a multiple of stepSize " + quantity(instrument.lotSize()));
        }
    }

    private void checkOpenOrders(final AccountView account)
    {
        final int openOrders = null == account ? 0 : account.openOrderCount(instrument.instrumentId());
        if (openOrders >= instrument.maxOpenOrders())
        {
            fail(RejectCode.TOO_MANY_OPEN_ORDERS, "the account has " + openOrders + " open orders in " +
                instrument.compactSymbol() + "; maxNumOrders is " + instrument.maxOpenOrders());
        }
    }

    private void checkNotional()
    {
        final int quoteScale = instrument.quote().scale();
        final BigDecimal notional = notional(order, instrument);
        if (null == notional)
        {
            return;
        }
        final BigDecimal min = BigDecimal.valueOf(instrument.minNotional(), quoteScale);
        final BigDecimal max = BigDecimal.valueOf(instrument.maxNotional(), quoteScale);
        final String name = OrderInfo.NONE != order.price() ? "price × quantity" :
            OrderInfo.NONE != order.quoteQuantity() ? "quoteOrderQty" : "stopPrice × quantity";
        final String value = name + ": " + notional.toPlainString() + ' ' + instrument.quote().code();
        if (notional.compareTo(BigDecimal.valueOf(Long.MAX_VALUE, quoteScale)) > 0)
        {
            fail(RejectCode.AMOUNT_OVERFLOW, value + " is more than any amount can be");
        }
        else if (notional.compareTo(min) < 0)
        {
            fail(RejectCode.BELOW_MIN_NOTIONAL, value + " is below minNotional " + min.toPlainString());
        }
        else if (notional.compareTo(max) > 0)
        {
            fail(RejectCode.ABOVE_MAX_NOTIONAL, value + " is above maxNotional " + max.toPlainString());
        }
    }

    /** An order's value in the quote asset; null for a market order by quantity, whose value depends on the book. */
    static BigDecimal notional(final OrderRequest order, final Instrument instrument)
    {
        final long price = OrderInfo.NONE != order.price() ? order.price() : order.stopPrice();
        if (OrderInfo.NONE == order.price() && OrderInfo.NONE != order.quoteQuantity())
        {
            return BigDecimal.valueOf(order.quoteQuantity(), instrument.quote().scale());
        }
        if (OrderInfo.NONE == price || OrderInfo.NONE == order.quantity() ||
            OrderInfo.NONE == order.price() && PegPriceType.NONE != order.pegPriceType())
        {
            return null;
        }
        return BigDecimal.valueOf(price, instrument.priceScale())
            .multiply(BigDecimal.valueOf(order.quantity(), instrument.quantityScale()))
            .stripTrailingZeros();
    }

    private String price(final long mantissa)
    {
        return Decimals.toText(mantissa, instrument.priceScale());
    }

    private String quantity(final long mantissa)
    {
        return Decimals.toText(mantissa, instrument.quantityScale());
    }
}
