package io.lockstep.core;

import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ExchangeLimits;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * The approval rules by asset, and the open approvals in id order. Lookups are linear, because people make and decide
 * approvals. Records are pooled.
 */
final class Approvals
{
    private final long[] adjustmentsAbove = new long[ExchangeLimits.MAX_ASSETS + 1];
    private final long[] withdrawalsAbove = new long[ExchangeLimits.MAX_ASSETS + 1];
    private final Approval[] records = new Approval[ExchangeLimits.MAX_APPROVALS];
    private int size;
    private int ruleCount;
    long lastApprovalId;

    Approvals()
    {
        Arrays.fill(adjustmentsAbove, NULL_VALUE);
        Arrays.fill(withdrawalsAbove, NULL_VALUE);
    }

    /** NULL_VALUE if no adjustment of the asset needs approval. */
    long adjustmentsAbove(final int assetId)
    {
        return adjustmentsAbove[assetId];
    }

    /** NULL_VALUE if no withdrawal of the asset needs approval. */
    long withdrawalsAbove(final int assetId)
    {
        return withdrawalsAbove[assetId];
    }

    boolean hasRule(final int assetId)
    {
        return NULL_VALUE != adjustmentsAbove[assetId] || NULL_VALUE != withdrawalsAbove[assetId];
    }

    boolean hasRules()
    {
        return ruleCount > 0;
    }

    void setRule(final int assetId, final long adjustments, final long withdrawals)
    {
        ruleCount -= hasRule(assetId) ? 1 : 0;
        adjustmentsAbove[assetId] = adjustments;
        withdrawalsAbove[assetId] = withdrawals;
        ruleCount += hasRule(assetId) ? 1 : 0;
    }

    int size()
    {
        return size;
    }

    Approval at(final int index)
    {
        return records[index];
    }

    /** Appends a copy. There must be room. */
    Approval add(final Approval approval)
    {
        if (null == records[size])
        {
            records[size] = new Approval();
        }
        return records[size++].set(approval);
    }

    void remove(final Approval approval)
    {
        int index = 0;
        while (records[index] != approval)
        {
            index++;
        }
        System.arraycopy(records, index + 1, records, index, --size - index);
        records[size] = approval;
    }

    /** Returns null if there is none. */
    Approval withId(final long approvalId)
    {
        for (int i = 0; i < size; i++)
        {
            if (records[i].approvalId == approvalId)
            {
                return records[i];
            }
        }
        return null;
    }

    /** Returns the approval that asks for the same change, or null. */
    Approval like(final Approval request)
    {
        for (int i = 0; i < size; i++)
        {
            if (records[i].isSameRequest(request))
            {
                return records[i];
            }
        }
        return null;
    }

    /** Returns the approval that an API key waits for, or null. */
    Approval ofKey(final long keyPersonId)
    {
        for (int i = 0; i < size; i++)
        {
            if (ApprovalKind.KEY == records[i].kind && records[i].keyPersonId == keyPersonId)
            {
                return records[i];
            }
        }
        return null;
    }

    int keyCount()
    {
        int count = 0;
        for (int i = 0; i < size; i++)
        {
            count += ApprovalKind.KEY == records[i].kind ? 1 : 0;
        }
        return count;
    }
}
