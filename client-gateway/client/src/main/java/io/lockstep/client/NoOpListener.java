package io.lockstep.client;

import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;

/** Ignores every response. Extend it for a session that needs only some of them. */
public class NoOpListener implements ExchangeListener
{
    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
    }
}
