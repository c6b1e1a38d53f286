package io.lockstep.tools;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.InstrumentRequest;

import java.util.function.IntFunction;
import java.util.function.ToLongFunction;

/**
 * Creates a tool's assets, instruments, accounts and funds over SBE. The session needs the roles ADMIN and CASHIER.
 * <p>
 * Every step is idempotent, and blocks until it is applied. Otherwise it throws a {@link NotAppliedException}, whose
 * code is ALREADY_EXISTS if an id or name is in use with other values. Single-threaded.
 */
public final class MarketSetup
{
    private static final int DEFAULT_FEE_GROUP = 0;

    private final BlockingClient client;

    /**
     * One deposit.
     *
     * @param amount     in minor units.
     * @param transferId the idempotency key, unique per account.
     */
    public record Deposit(long accountId, int assetId, long amount, String transferId)
    {
    }

    public MarketSetup(final BlockingClient client)
    {
        this.client = client;
    }

    /** @param scale decimals of the asset's minor unit. */
    public void createAsset(final int assetId, final int scale, final String code)
    {
        client.send((exchange) -> exchange.createAsset(assetId, scale, code)).requireApplied("asset " + code);
    }

    public void createInstrument(final InstrumentRequest request)
    {
        client.send((exchange) -> exchange.createInstrument(request)).requireApplied("instrument " + request.symbol());
    }

    public void createAccount(final long accountId)
    {
        client.send((exchange) -> exchange.createAccount(accountId, DEFAULT_FEE_GROUP))
            .requireApplied("account " + accountId);
    }

    /** Creates accounts with consecutive ids, pipelined. */
    public void createAccounts(final long firstAccountId, final int count)
    {
        client.applyAll("account", count, (index) -> (exchange) ->
            exchange.createAccount(firstAccountId + index, DEFAULT_FEE_GROUP));
    }

    public void deposit(final Deposit deposit)
    {
        client.send(command(deposit)).requireApplied("deposit to account " + deposit.accountId());
    }

    /** Makes the deposits with the indexes 0 to {@code count - 1}, pipelined. */
    public void depositAll(final int count, final IntFunction<Deposit> deposits)
    {
        client.applyAll("deposit", count, (index) -> command(deposits.apply(index)));
    }

    private static ToLongFunction<ExchangeClient> command(final Deposit deposit)
    {
        return (exchange) ->
            exchange.deposit(deposit.accountId(), deposit.assetId(), deposit.amount(), deposit.transferId());
    }
}
