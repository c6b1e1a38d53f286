package io.lockstep.client.event;

/** The reason for a balance change, with its name in Kafka and the ledger. */
public enum LegType
{
    /** Funds entered the exchange. */
    DEPOSIT("deposit"),
    /** Funds left the exchange in a one-phase withdrawal. */
    WITHDRAWAL("withdraw"),
    /** Funds were held for a two-phase withdrawal. */
    WITHDRAWAL_HOLD("withdraw_lock"),
    /** A held withdrawal was paid out. */
    WITHDRAWAL_SETTLE("withdraw_settle"),
    /** A held withdrawal was released back to the account. */
    WITHDRAWAL_RELEASE("withdraw_unlock"),
    /** The debit of a transfer between accounts. */
    TRANSFER_OUT("transfer_out"),
    /** The credit of a transfer between accounts. */
    TRANSFER_IN("transfer_in"),
    /** A correction by an administrator. */
    ADJUSTMENT("adjustment"),
    /** Funds were held for an order. */
    LOCK("lock"),
    /** An order's hold was released. */
    UNLOCK("unlock"),
    /** An order's hold was increased or decreased, for example by a move or a replace. */
    RELOCK("relock"),
    /** The amount paid in a fill. */
    TRADE_DEBIT("trade_debit"),
    /** The amount received in a fill, less the fee. */
    TRADE_CREDIT("trade_credit"),
    /** A fee credited to, or a rebate debited from, the revenue account. */
    TRADE_FEE("trade_fee");

    private final String word;

    LegType(final String word)
    {
        this.word = word;
    }

    /** Returns the name that is stored in Kafka and the ledger. */
    public String word()
    {
        return word;
    }
}
