package io.lockstep.core;

import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Name;

import java.util.Arrays;

/**
 * The approval rules by asset, and the open approvals in id order. Lookups are linear, because people make and decide
 * approvals. Records are pooled.
 */
final class Approvals
{
    private final ApprovalRule[] rules = new ApprovalRule[ExchangeLimits.MAX_ASSETS + 1];
    private final Approval[] records = new Approval[ExchangeLimits.MAX_APPROVALS];
    private int size;
    private int ruleCount;
    long lastApprovalId;

    Approvals()
    {
        Arrays.setAll(rules, (assetId) -> new ApprovalRule());
    }

    ApprovalRule rule(final int assetId)
    {
        return rules[assetId];
    }

    boolean hasRules()
    {
        return ruleCount > 0;
    }

    /** Sets the thresholds of a RULE or a TRANSFER_RULE, in the order of its command. */
    void setRule(final ApprovalKind kind, final int assetId, final long firstAbove, final long secondAbove)
    {
        final ApprovalRule rule = rules[assetId];
        ruleCount -= rule.isSet() ? 1 : 0;
        if (ApprovalKind.RULE == kind)
        {
            rule.adjustmentsAbove = firstAbove;
            rule.withdrawalsAbove = secondAbove;
        }
        else
        {
            rule.depositsAbove = firstAbove;
            rule.transfersAbove = secondAbove;
        }
        ruleCount += rule.isSet() ? 1 : 0;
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
    Approval ofKey(final Name key)
    {
        for (int i = 0; i < size; i++)
        {
            if (records[i].isOfKey(key))
            {
                return records[i];
            }
        }
        return null;
    }

    /** As {@link #ofKey}, for the feature levels that match a key by its person id. */
    Approval ofKeyId(final long keyPersonId)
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
