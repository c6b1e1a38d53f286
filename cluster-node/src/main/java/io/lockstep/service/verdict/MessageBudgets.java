package io.lockstep.service.verdict;

import io.lockstep.sbe.MessageLimit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The message limit of all keys, and the budgets of single keys. It allocates only for a key that has no budget. */
public final class MessageBudgets
{
    /** The name under which the limit of all keys is set. */
    public static final String ALL_KEYS = "";
    public static final int MAX_OWN_LIMITS = 1_000;

    private final Map<String, MessageBudget> byKeyName = new HashMap<>();
    private final List<MessageBudget> budgets = new ArrayList<>();
    private int limitOfAll = MessageLimit.UNLIMITED;
    private int ownLimitCount;

    public MessageBudget of(final String keyName)
    {
        MessageBudget budget = byKeyName.get(keyName);
        if (null == budget)
        {
            budget = new MessageBudget(keyName);
            byKeyName.put(keyName, budget);
            budgets.add(budget);
        }
        return budget;
    }

    /** Returns the value that was last set under this name. */
    public int limit(final String keyName)
    {
        if (ALL_KEYS.equals(keyName))
        {
            return limitOfAll;
        }
        final MessageBudget budget = byKeyName.get(keyName);
        return null == budget ? MessageLimit.OF_ALL_KEYS : budget.ownLimit();
    }

    /** Returns false, and changes nothing, if too many keys have a limit of their own. */
    public boolean setLimit(final String keyName, final int messagesPerSecond)
    {
        if (ALL_KEYS.equals(keyName))
        {
            limitOfAll = messagesPerSecond;
            return true;
        }
        final int count = ownLimitCount + (MessageLimit.OF_ALL_KEYS == messagesPerSecond ? 0 : 1) -
            (MessageLimit.OF_ALL_KEYS == limit(keyName) ? 0 : 1);
        if (count > MAX_OWN_LIMITS)
        {
            return false;
        }
        ownLimitCount = count;
        of(keyName).ownLimit(messagesPerSecond);
        return true;
    }

    public int limitOfAll()
    {
        return limitOfAll;
    }

    public void drain(final long timestampNs)
    {
        for (int i = 0; i < budgets.size(); i++)
        {
            budgets.get(i).drain(timestampNs);
        }
    }

    /**
     * Frees a budget only if it equals a new one. That changes no replicated state, so nodes may do it at different
     * times.
     */
    public void evict(final MessageBudget budget)
    {
        if (!budget.hasState())
        {
            byKeyName.remove(budget.keyName());
            budgets.remove(budget);
        }
    }

    /** The budgets that a snapshot must have, by name. */
    public List<MessageBudget> withState()
    {
        return budgets.stream().filter(MessageBudget::hasState).sorted(Comparator.comparing(MessageBudget::keyName))
            .toList();
    }
}
