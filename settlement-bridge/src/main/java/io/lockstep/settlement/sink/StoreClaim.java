package io.lockstep.settlement.sink;

import java.util.List;
import java.util.Set;

/**
 * One exchange's resources on a shared server. Everything that it creates is recorded in a set of lines, each with the
 * server's address, and it removes only what that set lists.
 */
public interface StoreClaim extends AutoCloseable
{
    /**
     * Changes nothing.
     *
     * @throws SinkHaltedException when the names are taken by another exchange or another program.
     */
    void requireUnclaimed(Set<String> made) throws Exception;

    /** Creates what is missing, and adds it to {@code made}, also if it then fails. */
    void create(Set<String> made) throws Exception;

    /** Returns one line for the operator on each thing that was deleted or kept. */
    List<String> remove(Set<String> made) throws Exception;

    @Override
    void close();
}
