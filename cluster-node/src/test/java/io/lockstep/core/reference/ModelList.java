package io.lockstep.core.reference;

import io.lockstep.core.types.ContingencyType;

import java.util.List;

/**
 * Orders that depend on each other.
 *
 * @param listId       id of the first.
 * @param account      owner.
 * @param type         how they depend on each other.
 * @param clientListId the client's id.
 * @param orders       in the order of their ids.
 */
record ModelList(
    long listId, ModelAccount account, ContingencyType type, String clientListId, List<ModelOrder> orders)
{
    /** Whether the others are placed when this one is filled. */
    boolean isWorking(final ModelOrder order)
    {
        return ContingencyType.OCO != type && order == orders.get(0);
    }

    boolean isPaidByWorking()
    {
        return ContingencyType.OPO == type || ContingencyType.OPOCO == type;
    }

    /** The open order that forms an OCO pair with this one, or null. */
    ModelOrder partnerOf(final ModelOrder order)
    {
        final List<ModelOrder> pair = orders.stream().filter(other -> !isWorking(other)).toList();
        return !pair.contains(order) ? null :
            pair.stream().filter(other -> other != order && null == other.endStatus).findFirst().orElse(null);
    }

    boolean isOpen()
    {
        return orders.stream().anyMatch(order -> null == order.endStatus);
    }

    /** Those that are still open, but for one. */
    List<ModelOrder> openBut(final ModelOrder one)
    {
        return orders.stream().filter(order -> order != one && null == order.endStatus).toList();
    }
}
