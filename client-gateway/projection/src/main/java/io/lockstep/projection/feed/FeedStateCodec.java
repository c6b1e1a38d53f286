package io.lockstep.projection.feed;

import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderProgress;
import io.lockstep.projection.OrderProjection;
import io.lockstep.projection.OrderTerms;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes and reads the parts of a {@link FeedTranslator}'s saved state. Enums are stored by their SBE codes. */
final class FeedStateCodec
{
    private FeedStateCodec()
    {
    }

    static void write(final DataOutput out, final ReferenceData data) throws IOException
    {
        out.writeInt(data.assets().size());
        for (final Asset asset : data.assets())
        {
            out.writeInt(asset.assetId());
            out.writeUTF(asset.code());
            out.writeInt(asset.scale());
        }
        out.writeInt(data.instruments().size());
        for (final Instrument instrument : data.instruments())
        {
            write(out, instrument);
        }
        out.writeInt(data.instrumentIdsByName().size());
        for (final Map.Entry<String, Integer> name : new TreeMap<>(data.instrumentIdsByName()).entrySet())
        {
            out.writeUTF(name.getKey());
            out.writeInt(name.getValue());
        }
        out.writeShort(data.closure().value());
    }

    static ReferenceData readReferenceData(final DataInput in) throws IOException
    {
        final Map<Integer, Asset> assets = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--)
        {
            final Asset asset = new Asset(in.readInt(), in.readUTF(), in.readInt());
            assets.put(asset.assetId(), asset);
        }
        final List<Instrument> instruments = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--)
        {
            instruments.add(readInstrument(in, assets));
        }
        final Map<String, Integer> names = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--)
        {
            names.put(in.readUTF(), in.readInt());
        }

        return ReferenceData.of(assets.values(), instruments, names).with(ClosureReason.get(in.readShort()));
    }

    private static void write(final DataOutput out, final Instrument instrument) throws IOException
    {
        out.writeInt(instrument.instrumentId());
        out.writeUTF(instrument.symbol());
        out.writeInt(instrument.base().assetId());
        out.writeInt(instrument.quote().assetId());
        out.writeInt(instrument.priceScale());
        out.writeInt(instrument.quantityScale());
        out.writeLong(instrument.tickSize());
        out.writeLong(instrument.minPrice());
        out.writeLong(instrument.maxPrice());
        out.writeLong(instrument.lotSize());
        out.writeLong(instrument.minQuantity());
        out.writeLong(instrument.maxQuantity());
        out.writeLong(instrument.minNotional());
        out.writeLong(instrument.maxNotional());
        out.writeInt(instrument.maxOpenOrders());
        out.writeInt(instrument.makerFeePpm());
        out.writeInt(instrument.takerFeePpm());
        out.writeInt(instrument.priceBandBps());
        out.writeShort(instrument.status().value());
        out.writeUTF(instrument.compactSymbol());
    }

    private static Instrument readInstrument(final DataInput in, final Map<Integer, Asset> assets) throws IOException
    {
        return new Instrument(
            in.readInt(), in.readUTF(), assets.get(in.readInt()), assets.get(in.readInt()), in.readInt(), in.readInt(),
            in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong(),
            in.readLong(), in.readInt(), in.readInt(), in.readInt(), in.readInt(),
            InstrumentStatus.get(in.readShort()), in.readUTF());
    }

    /**
     * Writes the owner, and the fields that determine what an order displays. Client order ids and times are omitted.
     */
    static void write(final DataOutput out, final OrderView order) throws IOException
    {
        out.writeLong(order.orderId());
        out.writeLong(order.accountId());
        out.writeInt(order.instrumentId());
        out.writeLong(order.price());
        out.writeLong(order.quantity());
        out.writeLong(order.quoteQuantity());
        out.writeLong(order.displayQuantity());
        out.writeShort(order.side().value());
        out.writeShort(order.orderType().value());
        out.writeShort(order.timeInForce().value());
        out.writeLong(order.progress().leavesQuantity());
        out.writeLong(order.displayedQuantity());
        out.writeLong(order.cumQuantity());
        out.writeShort(order.status().value());
    }

    static OrderView readOrder(final DataInput in) throws IOException
    {
        final OrderTerms terms = new OrderTerms(
            in.readLong(), in.readLong(), in.readInt(), "", in.readLong(), in.readLong(), in.readLong(),
            OrderInfo.NONE, in.readLong(), OrderInfo.NONE, Side.get(in.readShort()), OrderType.get(in.readShort()),
            TimeInForce.get(in.readShort()), SelfTradePrevention.NONE, 0, OrderView.NO_ORDER);

        return new OrderView(terms, new OrderProgress(
            in.readLong(), in.readLong(), in.readLong(), 0, 0, 0, 0, OrderStatus.get(in.readShort()), CloseReason.NONE,
            true, OrderInfo.NO_LIST, 0, OrderInfo.NONE));
    }

    static void write(final DataOutput out, final PublicBooks books) throws IOException
    {
        out.writeLong(books.lastPublicOrderId());
        out.writeInt(books.size());
        for (final ShownOrder shown : books.all())
        {
            out.writeLong(shown.order.orderId());
            out.writeLong(shown.publicOrderId);
        }
    }

    static void readBooks(final DataInput in, final PublicBooks books, final OrderProjection orders) throws IOException
    {
        books.lastPublicOrderId(in.readLong());
        for (int left = in.readInt(); left > 0; left--)
        {
            books.insert(new ShownOrder(orders.order(in.readLong()), in.readLong()), false);
        }
    }
}
