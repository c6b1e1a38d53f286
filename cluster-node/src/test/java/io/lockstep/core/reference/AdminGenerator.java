package io.lockstep.core.reference;

import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Side;

import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Generates commands about accounts, instruments, fees and reference data. */
final class AdminGenerator
{
    private static final int MOST_INSTRUMENTS = 50;

    private final Workload workload;
    private final Chance chance;

    AdminGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
    }

    Command next()
    {
        final int kind = chance.below(100);
        if (kind < 25)
        {
            return massCancel();
        }
        if (kind < 50)
        {
            return updateAccount();
        }
        if (kind < 70)
        {
            return status();
        }
        return kind < 79 ? fees() : kind < 84 ? orderRates() : catalog();
    }

    /** Too few for what follows. Then the limit goes, for a market of accounts that may not trade proves little. */
    private Command orderRates()
    {
        final boolean isOfAll = chance.oneIn(4);
        final long accountId =
            isOfAll ? NULL_VALUE : chance.oneIn(12) ? workload.mutations.account(100) : workload.account();
        final int few = 1 + chance.below(3);
        final boolean isByDay = chance.oneIn(2);
        for (int i = 0; i <= few; i++)
        {
            final long trader = isOfAll ? workload.account() : accountId;
            workload.then(() -> workload.placeAny(workload.instrument(), trader));
        }
        workload.then(() -> workload.replaceOf(accountId));
        workload.then(() -> workload.command(Command.Kind.ORDER_RATES, new Command.NewRates(
            accountId, isOfAll || chance.oneIn(2) ? 0 : -1, isOfAll || chance.oneIn(2) ? 0 : -1)));
        return workload.command(Command.Kind.ORDER_RATES, new Command.NewRates(
            accountId, chance.oneIn(5) ? chance.intEdge() : isByDay ? 0 : few,
            chance.oneIn(5) ? chance.intEdge() : isByDay ? few : 1_000_000));
    }

    private Command massCancel()
    {
        final MassCancel command = new MassCancel();
        command.accountId = chance.oneIn(12) ? workload.mutations.account(100) : workload.account();
        command.instrumentId = chance.oneIn(2) ? 0 :
            chance.oneIn(12) ? chance.intEdge() : workload.instrument().definition.instrumentId();
        command.hasSide = chance.oneIn(2);
        command.side = chance.oneIn(10) ? null : chance.of(Side.values());
        return workload.command(Command.Kind.MASS_CANCEL, command);
    }

    private Command updateAccount()
    {
        final AccountUpdate command = new AccountUpdate();
        command.accountId = chance.oneIn(15) ? workload.mutations.account(100) : workload.account();
        command.hasStatus = chance.percent(60);
        command.status = chance.oneIn(15) ? null :
            chance.of(AccountStatus.ACTIVE, AccountStatus.CANCEL_ONLY, AccountStatus.SUSPENDED);
        command.hasFeeGroup = chance.percent(40);
        command.feeGroupId = chance.oneIn(5) ? chance.intEdge() : chance.below(5);
        command.isCancelOrders = chance.percent(20);
        command.isCancelOrdersKnown = !chance.oneIn(30);
        final long accountId = command.accountId;
        if (command.hasStatus && AccountStatus.ACTIVE != command.status)
        {
            // It comes back before long: a market of suspended accounts proves little.
            workload.then(workload::cancel);
            workload.then(() -> workload.placeAny(workload.instrument(), accountId));
            workload.then(() -> workload.cashier().outOf(accountId));
            workload.then(() -> activate(accountId));
        }
        return workload.command(Command.Kind.UPDATE_ACCOUNT, command);
    }

    private Command activate(final long accountId)
    {
        final AccountUpdate command = new AccountUpdate();
        command.accountId = accountId;
        command.hasStatus = true;
        command.status = AccountStatus.ACTIVE;
        command.isCancelOrdersKnown = true;
        return workload.command(Command.Kind.UPDATE_ACCOUNT, command);
    }

    /** Twice now and then, and everything is open again soon. */
    private Command halt()
    {
        if (chance.oneIn(3))
        {
            workload.then(() -> workload.command(Command.Kind.HALT, null));
        }
        for (final int instrumentId : workload.exchange.catalog.instruments.keySet())
        {
            workload.then(() -> workload.command(
                Command.Kind.INSTRUMENT_STATUS, new Command.NewStatus(instrumentId, InstrumentStatus.TRADING)));
        }
        return workload.command(Command.Kind.HALT, null);
    }

    private Command status()
    {
        if (chance.oneIn(30))
        {
            return halt();
        }
        final int instrumentId = chance.oneIn(12) ? chance.intEdge() : workload.instrument().definition.instrumentId();
        final InstrumentStatus status = chance.oneIn(12) ? null : chance.of(
            InstrumentStatus.PRE_OPEN, InstrumentStatus.HALT, InstrumentStatus.CANCEL_ONLY,
            InstrumentStatus.POST_ONLY, InstrumentStatus.TRADING,
            chance.oneIn(6) ? InstrumentStatus.DELISTED : InstrumentStatus.TRADING);
        if (null != status && InstrumentStatus.TRADING != status && InstrumentStatus.DELISTED != status)
        {
            for (int i = chance.below(6); i >= 0; i--)
            {
                workload.then(() -> orderIn(instrumentId));
            }
            workload.then(() -> workload.command(
                Command.Kind.INSTRUMENT_STATUS, new Command.NewStatus(instrumentId, InstrumentStatus.TRADING)));
        }
        if (InstrumentStatus.DELISTED == status && workload.exchange.catalog.instruments.containsKey(instrumentId))
        {
            workload.then(() -> orderIn(instrumentId));
            workload.then(() -> workload.command(Command.Kind.INSTRUMENT_STATUS, new Command.NewStatus(
                instrumentId, chance.of(InstrumentStatus.values()))));
            workload.then(() -> successor(instrumentId));
        }
        return workload.command(Command.Kind.INSTRUMENT_STATUS, new Command.NewStatus(instrumentId, status));
    }

    private Command orderIn(final int instrumentId)
    {
        final ModelInstrument instrument = workload.exchange.catalog.instruments.get(instrumentId);
        if (null == instrument)
        {
            return workload.tick();
        }
        switch (chance.below(6))
        {
            case 0:
                return workload.cancel();

            case 1:
                return workload.amend();

            case 2:
                return workload.replace();

            default:
                return workload.placeAny(instrument, workload.account());
        }
    }

    /** An instrument of the same shape for one that is no more. */
    private Command successor(final int instrumentId)
    {
        final ModelInstrument old = workload.exchange.catalog.instruments.get(instrumentId);
        return newcomer(workload.maker.shape(old), InstrumentStatus.TRADING);
    }

    /** A new instrument. */
    Command newcomer(final int shape, final InstrumentStatus status)
    {
        final int next = workload.exchange.catalog.instruments.size() + 1;
        return next > MOST_INSTRUMENTS ? workload.tick() :
            workload.command(Command.Kind.INSTRUMENT, WorkloadSetUp.instrument(workload.ids, next, shape, status));
    }

    private Command fees()
    {
        final int group = chance.oneIn(10) ? chance.intEdge() : chance.below(4);
        final int instrumentId = chance.oneIn(3) ? 0 :
            chance.oneIn(6) ? chance.intEdge() : workload.instrument().definition.instrumentId();
        final int taker = chance.of(0, 1, 100, 900, 250_000, 500_000);
        final int maker = chance.oneIn(8) ? chance.intEdge() : (int)chance.between(-taker, taker);
        return workload.command(Command.Kind.FEES, new Command.NewFees(
            group, instrumentId, maker, chance.oneIn(10) ? chance.intEdge() : taker));
    }

    private Command catalog()
    {
        switch (chance.below(5))
        {
            case 0:
                return workload.command(Command.Kind.GENESIS, chance.of(4711L, 0L, 4712L));

            case 1:
                final List<Asset> assets = List.copyOf(workload.exchange.catalog.assets.values());
                return workload.command(Command.Kind.ASSET, chance.oneIn(3) ? chance.of(assets) : new Asset(
                    chance.oneIn(2) ? 1 + chance.below(6) : chance.intEdge(), chance.of(0, 2, 18, 19, -1),
                    Code16.of(chance.of("ASSET1", "ASSET3", "NEW", "bad"))));

            case 2:
                final long accountId =
                    chance.oneIn(3) ? workload.mutations.account(100) : workload.account() + chance.of(0, 0, 1_000);
                return workload.command(Command.Kind.ACCOUNT, new Command.NewAccount(
                    accountId, chance.oneIn(3) ? chance.intEdge() : (int)(accountId % 4)));

            default:
                return workload.command(Command.Kind.INSTRUMENT, instrument());
        }
    }

    /** One that is there, or one with something wrong. */
    private InstrumentDefinition instrument()
    {
        final List<ModelInstrument> all = List.copyOf(workload.exchange.catalog.instruments.values());
        final InstrumentDefinition d = chance.of(all).definition;
        final int bad = chance.below(24);
        return new InstrumentDefinition(
            0 == bad ? chance.intEdge() : d.instrumentId(), 1 == bad ? Code16.of("pair") : d.symbol(),
            2 == bad ? chance.intEdge() : d.baseAssetId(), 3 == bad ? chance.intEdge() : d.quoteAssetId(),
            4 == bad ? chance.below(40) - 10 : d.priceScale(), 5 == bad ? chance.below(40) - 10 : d.quantityScale(),
            6 == bad ? chance.edge() : d.tickSize(), 7 == bad ? chance.edge() : d.minPrice(),
            8 == bad ? chance.edge() : d.maxPrice(), 9 == bad ? chance.edge() : d.lotSize(),
            10 == bad ? chance.edge() : d.minQuantity(), 11 == bad ? chance.edge() : d.maxQuantity(),
            12 == bad ? chance.edge() : d.minNotional(), 13 == bad ? chance.edge() : d.maxNotional(),
            14 == bad ? chance.edge() : chance.oneIn(4) ? NULL_VALUE : d.referencePrice(),
            15 == bad ? chance.intEdge() : d.maxOpenOrders(), 16 == bad ? chance.intEdge() : d.makerFeePpm(),
            17 == bad ? chance.intEdge() : d.takerFeePpm(), 18 == bad ? chance.intEdge() : d.priceBandBps(),
            19 == bad ? null : d.status());
    }
}
