package io.lockstep.benchmarks.load;

/** Prepares the exchange for a load: reference data, accounts and funds. Every step is idempotent. */
interface AccountSetup extends AutoCloseable
{
    /** Creates the assets, the instrument and the accounts. */
    void create();

    /**
     * Deposits enough for each account's share of a run.
     *
     * @param transferId of the deposits; unique per run.
     * @param orders     total of the run.
     */
    void fund(String transferId, long orders);

    @Override
    void close();
}
