package io.lockstep.benchmarks.replay;

/** exchange-core's result codes, as they appear in a stream's expected results. */
final class ExchangeCoreResult
{
    static final int SUCCESS = 100;
    static final int UNKNOWN_USER = -1001;
    static final int RISK_REJECTED = -2001;
    static final int UNKNOWN_ORDER = -3002;
    static final int UNKNOWN_SYMBOL = -3005;
    static final int MOVE_OVER_RESERVE = -3041;
    static final int REDUCE_NOT_POSITIVE = -3051;
    static final int USER_EXISTS = -4001;
    static final int ADJUSTMENT_SAME = -4101;
    static final int ADJUSTMENT_OLDER = -4102;
    static final int ADJUSTMENT_BEYOND_FREE = -4103;
    static final int SUSPEND_NOT_EMPTY = -4131;
    static final int RESUME_NOT_SUSPENDED = -4132;
    static final int SUSPEND_SUSPENDED = -4133;
    static final int SUSPEND_UNKNOWN = -4201;

    private ExchangeCoreResult()
    {
    }
}
