package io.lockstep.client;

import io.lockstep.sbe.IdFloor;
import io.lockstep.sbe.client.AccountSeqReportEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CommandResultEncoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ExecutionReportEncoder;
import io.lockstep.sbe.client.LogonReportEncoder;
import io.lockstep.sbe.client.ReplayEndEncoder;
import io.lockstep.sbe.client.ReplayEntryEncoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.client.ReportQueryDecoder;
import io.lockstep.sbe.client.ReportQueryEncoder;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ReportSequencerTest extends NoOpListener
{
    private static final long ACCOUNT = 7;

    private final List<String> seen = new ArrayList<>();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private FakeTransport transport;
    private ExchangeClient client;
    private long nowNs;
    private long fetchId;

    /**
     * Steps: a number is a live report, and r a response; at is the leader's last number; e is a replayed report; and
     * the capitals end a replay. In the result, brackets are the client's queries, and s is a STATUS report.
     */
    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        # A followed account.
        2  | at:2 3 4                                 | [at] 3 4
        2  | at:4 5 e:3 e:4 6                         | [at] [2-4] 3 4 5 6
        2  | at:2 leader at:3 e:3                     | [at] [at] [2-3] 3
        2  | at:2 r:5 result 8 e:3 e:4 e:6 e:7        | [at] [2-4] 3 4 r5 result [5-7] 6 7 8
        2  | at:5 e:3 e:5 wait:1 e:4 e:5              | [at] [2-5] 3 [3-5] 4 5
        2  | at:4 e:3 wait:8 e:4                      | [at] [2-4] 3 [3-4] 4
        2  | at:4 e:3 e:4 3 r:4 5                     | [at] [2-4] 3 4 s4 5
        2  | at:2 handover                            | [at] [at]
        2  | wait:10                                  | [at] [at]
        2  | at:3 EXPIRED wait:1 e:3                  | [at] [2-3] [2-3] 3
        2  | at:4 EXPIRED wait:1 EXPIRED COMPLETE:4 5 | [at] [2-4] [2-4] EXPIRED@2 [snapshot] snapshot@4 5
        2  | at:3 4 wait:21                           | [at] [2-3] [2-3] [2-3] UNAVAILABLE@2 4
        2  | at:3 4 disconnect wait:50 leader e:3     | [at] [2-3] [at] [2-3] 3 4
        2  | at:3 4 r:5 result close                  | [at] [2-3] s5 result
        2  | reject 3                                 | [at] NOT_SUPPORTED@2 3
        -1 | at:4 5 COMPLETE:6 6 7                    | [at] [snapshot] 5 6 snapshot@6 7
        -1 | at:4 e:4 COMPLETE:4 wait:1 COMPLETE:4    | [at] [snapshot] [snapshot] snapshot@4
        # A restore has taken the account back.
        9  | at:9 disconnect leader at:4 COMPLETE:4 5 | [at] [at] UNKNOWN_SEQUENCE@9 [snapshot] snapshot@4 5
        9  | at:9 restore at:12 COMPLETE:12           | [at] [at] UNKNOWN_SEQUENCE@9 [snapshot] snapshot@12
        9  | restore at:12 COMPLETE:12                | [at] [at] UNKNOWN_SEQUENCE@9 [snapshot] snapshot@12
        2  | at:4 restore at:5                        | [at] [2-4] UNAVAILABLE@2 [at] UNKNOWN_SEQUENCE@4 [snapshot]
        # A gap is fetched once a gateway is back, and a snapshot follows.
        2  | at:3 4 wait:21 pong e:3 | [at] [2-3] [2-3] [2-3] UNAVAILABLE@2 4 [2-3] late3 repaired@2 [at]
           | logon:2 6 4 pong e:3 e:4 e:5             | UNAVAILABLE@2 6 4 [2-5] late3 late5 repaired@2 [at]
           | logon:2 5 pong e:3 3 e:4                 | UNAVAILABLE@2 5 [2-4] late3 late4 repaired@2 [at]
           | logon:2 4 restore pong                   | UNAVAILABLE@2 4 [at]
        # A ping for an account that the key has lost does not end the sequencing.
           | logon:2 denied 3 pong leader at:3        | 3 [at]
        # The logon names the first number.
           | logon:2 pong leader logon:2 at:4 e:3 e:4 | [at] [2-4] 3 4
           | leader logon:2 pong at:3 e:3             | [at] [2-3] 3
           | disconnect leader logon:2                | UNAVAILABLE@-1 [at]
        # A program that names no account waits only if a gateway has reached it.
           | 3 at:3 pong leader at:4 5 e:4            | 3 [at] [3-4] 4 5
           | 3 at:3 wait:40 5                         | 3 UNAVAILABLE@3 5
           | 3 at:3 5 e:4                             | 3 [3-4] 4 5
           | logon:2 restore at:1 COMPLETE:1          | [at] UNKNOWN_SEQUENCE@2 [snapshot] snapshot@1
           | logon:2 restore at:1 wait:21 wait:602 pong wait:1 | [at] UNKNOWN_SEQUENCE@2 [snapshot] \
        [snapshot] [snapshot] UNAVAILABLE@1 [at]
           | 3 reject 5 leader                        | 3 5
           | 3 gateway r:9 r:5 leader                 | 3 r9 r5
        """)
    void shouldDeliverEachReportOnceAndInOrder(final Long lastSeq, final String steps, final String expected)
    {
        final ExchangeClient.Context context = new ExchangeClient.Context().listener(this).nanoClock(() -> nowNs)
            .recoveryTimeoutNs(TimeUnit.SECONDS.toNanos(2)).errorHandler((error) -> seen.add(error.toString()));
        client = new ExchangeClient(null == lastSeq ? context : context.followAccount(ACCOUNT, lastSeq, 1),
            (receiver) -> transport = new FakeTransport(receiver));
        for (final String step : ("leader " + steps).split(" "))
        {
            run(step.replaceAll("[:\\d]", ""), Long.parseLong('0' + step.replaceAll("\\D", "")));
            poll();
        }
        assertEquals(expected, String.join(" ", seen));
        assertEquals(transport.sessionId, client.historyId());
    }

    private void run(final String step, final long number)
    {
        switch (step)
        {
            case "leader" -> transport.connect(0);
            case "disconnect" -> transport.disconnect();
            case "restore" ->
            {
                transport.disconnect();
                transport.sessionId = IdFloor.at(Instant.parse("2026-06-01T00:00:00Z").toEpochMilli());
                transport.connect(0);
            }
            case "handover" -> transport.handOver();
            case "close" -> client.close();
            case "wait" -> LongStream.range(0, number).forEach((i) ->
            {
                nowNs += TimeUnit.MILLISECONDS.toNanos(100);
                poll();
            });
            case "" -> deliver(report(0, number).limit());
            case "r" -> deliver(report(0, number).correlationId(number).limit());
            case "e" -> deliver(report(
                new ReplayEntryEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(fetchId).limit(), number)
                .limit());
            case "at", "gateway" -> deliver(new AccountSeqReportEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(ACCOUNT).accountSeq(number).serverCount(2)
                .isTrader("at".equals(step) ? Bool.TRUE : Bool.FALSE).limit());
            case "logon" ->
            {
                final LogonReportEncoder logon = new LogonReportEncoder().wrapAndApplyHeader(buffer, 0, header);
                logon.accountCount(1).accountsCount(1).next().accountId(ACCOUNT).accountSeq(number);
                deliver(logon.limit());
            }
            case "denied" -> deliver(new CommandResultEncoder().wrapAndApplyHeader(buffer, 0, header)
                .correlationId(ReportQuerySender.PING_ID).accountId(ACCOUNT + 1).code(RejectCode.UNAUTHORISED)
                .refTemplateId(ReportQueryEncoder.TEMPLATE_ID).limit());
            case "result", "reject" -> deliver(new CommandResultEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(ACCOUNT).code(RejectCode.UNKNOWN_MESSAGE)
                .refTemplateId("reject".equals(step) ? ReportQueryEncoder.TEMPLATE_ID : 0).limit());
            default -> deliver(new ReplayEndEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(fetchId)
                .accountSeq(number).status(ReplayStatus.valueOf(step.replace("pong", "COMPLETE"))).limit());
        }
    }

    private ExecutionReportEncoder report(final int offset, final long accountSeq)
    {
        return new ExecutionReportEncoder().wrapAndApplyHeader(buffer, offset, header)
            .correlationId(ExchangeClient.NULL_ID).accountId(ACCOUNT).accountSeq(accountSeq).execType(ExecType.TRADE);
    }

    private void deliver(final int length)
    {
        transport.deliverNow(buffer, 0, length);
        buffer.setMemory(0, length, (byte)0);
    }

    private void poll()
    {
        client.poll();
        for (final byte[] sent : transport.sent)
        {
            final ReportQueryDecoder query =
                new ReportQueryDecoder().wrapAndApplyHeader(new UnsafeBuffer(sent), 0, new MessageHeaderDecoder());
            if (ReportQueryKind.SEQUENCE == query.kind())
            {
                seen.add("[at]");
            }
            else if (ReportQuerySender.PING_ID != query.correlationId())
            {
                fetchId = query.correlationId();
                seen.add(ReportQueryKind.SNAPSHOT == query.kind() ? "[snapshot]" :
                    "[" + query.afterAccountSeq() + '-' + query.lastAccountSeq() + ']');
            }
        }
        transport.sent.clear();
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        final String kind = ExecType.STATUS == report.execType() ? "s" : report.correlationId() > 0 ? "r" : "";
        seen.add(kind + report.accountSeq());
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        seen.add("result");
    }

    @Override
    public void onSnapshotEnd(final long accountId, final long accountSeq)
    {
        seen.add("snapshot@" + accountSeq);
    }

    @Override
    public void onRecoveryFailed(final long accountId, final long lastAccountSeq, final ReplayStatus reason)
    {
        seen.add(reason + "@" + lastAccountSeq);
    }

    @Override
    public void onLateReport(final ExecutionReportDecoder report)
    {
        seen.add("late" + report.accountSeq());
    }

    @Override
    public void onGapRepaired(final long accountId, final long lastAccountSeq)
    {
        seen.add("repaired@" + lastAccountSeq);
    }
}
