package io.lockstep.settlement.kafka;

/** Called repeatedly during a long wait for the brokers, so that the waiting thread can keep its sessions alive. */
@FunctionalInterface
public interface WaitListener
{
    /**
     * @param reason for the wait, worded for an operator.
     * @throws Exception to abandon the wait.
     */
    void onWait(String reason) throws Exception;
}
