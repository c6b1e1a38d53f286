package io.lockstep.gateway.report;

import io.lockstep.sbe.client.ForwardedReportQueryDecoder;
import io.lockstep.sbe.client.ReportQueryKind;

/** A copy of a ForwardedReportQuery. */
record ReplayQuery(
    long correlationId,
    long accountId,
    long afterAccountSeq,
    long lastAccountSeq,
    long accountSeq,
    long eventSeq,
    long clusterSessionId,
    boolean isSnapshot,
    String responseChannel)
{
    static ReplayQuery of(final ForwardedReportQueryDecoder query)
    {
        return new ReplayQuery(query.correlationId(), query.accountId(), query.afterAccountSeq(),
            Math.min(query.lastAccountSeq(), query.accountSeq()), query.accountSeq(), query.eventSeq(),
            query.clusterSessionId(), ReportQueryKind.SNAPSHOT == query.kind(), query.responseChannel());
    }
}
