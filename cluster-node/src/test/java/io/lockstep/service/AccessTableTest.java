package io.lockstep.service;

import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.OpenExchangeEncoder;
import io.lockstep.sbe.client.SettlementAckEncoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.service.ingress.CommandKind;
import io.lockstep.service.ingress.CommandScript;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Sends every command as every kind of principal, in every closure, with and without the reason of a correction. The
 * expectations are those of the manual. Only the messages come from the warm-up script.
 */
class AccessTableTest
{
    private static final Map<Character, String> SENDERS = Map.of(
        't', "TRADER;1001-1002", 'x', "TRADER;7", 'g', "GATEWAY;", 'c', "CASHIER;", 'a', "ADMIN;", 'b', "BRIDGE;",
        'r', "EVENT_READER;", 'n', "NODE;", 'G', "GATEWAY,CASHIER,ADMIN;", 'O', "CASHIER,ADMIN;");
    /**
     * The senders whose command is accepted. Another sender of the first column gets EXCHANGE_CLOSED, and all others
     * get UNAUTHORISED.
     */
    private static final String TABLE = """
        command                 open   closed  restored  restored-with-prefix
        NEW_ORDER               tgG    -       -         -
        NEW_ORDER_AGAIN         tgG    -       -         -
        NEW_ORDER_LIST          tgG    -       -         -
        NEW_LINKED_ORDERS       tgG    -       -         -
        NEW_TRAILING_STOP       tgG    -       -         -
        REPLACE_ORDER           tgG    -       -         -
        REPLACE_QUOTES          tgG    -       -         -
        MOVE_ORDER              tgG    -       -         -
        CANCEL_ORDER            tgG    tgG     tgG       tgGaO
        CANCEL_ORDER_LIST       tgG    tgG     tgG       tgG
        MASS_CANCEL             tgG    tgG     tgG       tgG
        CANCEL_ALL_AFTER        tgG    tgG     tgG       tgGaO
        CANCEL_CONNECTION_ORDERS tgG   tgG     tgG       tgG
        SET_MAKER_PROTECTION    tgG    tgG     tgG       tgGaO
        AMEND_ORDER_QUANTITY    tgG    tgG     tgG       tgG
        AMEND_AND_RENAME_ORDER  tgG    tgG     tgG       tgG
        REPORT_QUERY            tgG    tgG     tgG       tgG
        ORDER_QUERY             tgG    tgG     tgG       tgG
        BALANCE_QUERY           tgcGO  tgcGO   tgcGO     tgcGO
        INSTRUMENT_QUERY        txgcaGO txgcaGO txgcaGO  txgcaGO
        ASSET_QUERY             txgcaGO txgcaGO txgcaGO  txgcaGO
        CREATE_ACCOUNT          caGO   caGO    aO        aO
        DEPOSIT                 cGO    cGO     cO        cO
        WITHDRAW                cGO    -       -         O
        TRANSFER                cGO    -       -         O
        HOLD_WITHDRAWAL         cGO    -       -         O
        COMPLETE_WITHDRAWAL     cGO    cGO     cO        cO
        ADJUST_BALANCE          aGO    aGO     aO        aO
        UPDATE_ACCOUNT          aGO    aGO     aO        aO
        GENESIS                 aGO    aGO     aGO       aGO
        GENESIS_AT_LEVEL        aGO    aGO     aGO       aGO
        SET_FEATURE_LEVEL       aGO    aGO     aO        aO
        CREATE_ASSET            aGO    aGO     aO        aO
        CREATE_INSTRUMENT       aGO    aGO     aO        aO
        UPDATE_INSTRUMENT       aGO    aGO     aO        aO
        SET_REFERENCE_PRICE     aGO    aGO     aO        aO
        SET_INSTRUMENT_STATUS   aGO    aGO     aO        aO
        HALT_TRADING            aGO    aGO     aGO       aGO
        RESUME_TRADING          aGO    aGO     aO        aO
        SET_FEES                aGO    aGO     aO        aO
        SET_ORDER_RATES         aGO    aGO     aO        aO
        SET_ORDER_LIMITS        aGO    aGO     aO        aO
        SET_FILL_LIMIT          aGO    aGO     aO        aO
        CLOSE_EXCHANGE          aGO    aGO     aGO       aGO
        OPEN_EXCHANGE           aGO    aGO     aO        aO
        SET_APPROVAL_RULE       aGO    aGO     aO        aO
        SET_TRANSFER_RULE       aGO    aGO     aO        aO
        CLAIM_RESTORE           aGO    aGO     aO        aO
        UNLOCK_KEYS             aGO    aGO     aO        aO
        CONFIRM_HOLDS           aGO    aGO     aO        aO
        SET_PAYOUT_FENCE        anGO   anGO    anO       anO
        BEGIN_EPOCH             n      n       n         n
        STANDBY_ACK             n      n       n         n
        DECIDE_APPROVAL         aGO    aGO     aO        aO
        SET_COMMAND_BAR         aGO    aGO     aO        aO
        SET_MESSAGE_LIMIT       aGO    aGO     aO        aO
        SET_LIMIT               aGO    aGO     aO        aO
        SET_DISK_GUARD          n      n       n         n
        STATE_HASH_REQUEST      aGO    aGO     aGO       aGO
        PUT_API_KEY             gaGO   gaGO    gaGO      gaGO
        REVOKE_API_KEY          gaGO   gaGO    gaGO      gaGO
        CHANGE_LISTEN_KEY       gG     gG      gG        gG
        REJECT_REQUEST          gG     gG      gG        gG
        SETTLEMENT_ACK          b      b       b         b
        """;
    private static final String CORRECTION = "restore: lost";
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    /** Genesis and the feature level. */
    private static final int STEPS_BEFORE_A_CLOSURE = 2;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private ServiceFixture service;
    private byte[] message;
    private RejectCode resultIfAccepted;

    static Stream<CommandKind> commands()
    {
        return Stream.of(CommandKind.values()).filter((kind) -> !kind.isEnvelope());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldAcceptOnlyTheSendersOfTheTable(final CommandKind kind)
    {
        final String[] row = TABLE.lines().map((line) -> line.split(" +")).filter((cells) -> cells[0].equals("" + kind))
            .findFirst().orElseThrow(() -> new AssertionError("add a row for " + kind + " to the table"));
        // A RejectRequest cannot be attributed.
        final List<String> reasons = CommandKind.REJECT_REQUEST == kind ? List.of("") : List.of("", CORRECTION);
        for (final ClosureReason closure :
            List.of(ClosureReason.NONE, ClosureReason.OPERATOR, ClosureReason.SUPERSEDED, ClosureReason.RESTORE))
        {
            service = null;
            for (final String reason : reasons)
            {
                final String accepted =
                    row[ClosureReason.NONE == closure ? 1 : ClosureReason.RESTORE != closure ? 2 :
                    CORRECTION.equals(reason) ? 4 : 3];
                SENDERS.forEach((letter, principal) ->
                {
                    final RejectCode actual = send(kind, closure, principal, reason);
                    final RejectCode expected = accepted.indexOf(letter) >= 0 ? resultIfAccepted :
                        row[1].indexOf(letter) >= 0 ? RejectCode.EXCHANGE_CLOSED : RejectCode.UNAUTHORISED;
                    assertEquals(expected, actual, kind + " from " + principal + " in " + closure + " " + reason);
                });
            }
        }
    }

    private RejectCode send(
        final CommandKind kind, final ClosureReason closure, final String principal, final String reason)
    {
        if (null == service)
        {
            prepare(kind, closure);
        }
        final int offset = reason.isEmpty() ? 0 : HEADER + new AttributedCommandEncoder()
            .wrapAndApplyHeader(service.buffer, 0, service.header).requestedBy("alice").reason(reason).encodedLength();
        service.buffer.putBytes(offset, message);
        if (CommandKind.SETTLEMENT_ACK == kind)
        {
            new SettlementAckEncoder().wrap(service.buffer, offset + HEADER)
                .eventSeq(service.events.eventSeq()).position(service.events.eventPosition());
        }
        final String[] rights = principal.split(";", -1);
        final DirectBuffer reply =
            service.send(service.trader("sender", rights[0], rights[1]), offset + message.length);
        final RejectCode code = CommandKind.SETTLEMENT_ACK == kind && 0 == service.events.ackedEventSeq() ?
            RejectCode.UNAUTHORISED : codeOf(reply);
        // Only an unauthorised command leaves no verdict.
        service = RejectCode.UNAUTHORISED == code ? service : null;
        return code;
    }

    private RejectCode codeOf(final DirectBuffer reply)
    {
        return null == reply || CommandResultDecoder.TEMPLATE_ID != header.wrap(reply, 0).templateId() ?
            RejectCode.NONE : new CommandResultDecoder().wrapAndApplyHeader(reply, 0, header).code();
    }

    /** Plays the script up to its first command of this kind, keeps that without its envelopes, and closes. */
    private void prepare(final CommandKind kind, final ClosureReason closure)
    {
        service = new ServiceFixture(new VerdictStore(64)).startEmpty();
        message = null;
        final CommandScript script = new CommandScript();
        final List<CommandScript.Step> steps = Stream.concat(script.setUp().stream(), script.round().stream()).toList();
        for (int i = 0; null == message || i < STEPS_BEFORE_A_CLOSURE; i++)
        {
            script.encode(steps.get(i), ServiceFixture.NOW_NS + service.logPosition);
            int at = 0;
            while (CommandKind.of(header.wrap(script.buffer(), at).templateId()).isEnvelope())
            {
                at = CommandWire.innerOffset(script.buffer(), at);
            }
            if (kind.templateId == header.templateId())
            {
                message = new byte[script.length() - at];
                script.buffer().getBytes(at, message);
                resultIfAccepted = steps.get(i).result();
            }
            // With an approval rule a correction also needs the restore's token, which SiteEpochTest covers.
            if (null == message && CommandKind.SET_APPROVAL_RULE.templateId != header.templateId() ||
                i < STEPS_BEFORE_A_CLOSURE)
            {
                service.buffer.putBytes(0, script.buffer(), 0, script.length());
                service.send(script.length());
            }
        }
        service.send(HEADER + new OpenExchangeEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(-1).encodedLength());
        if (ClosureReason.NONE != closure)
        {
            service.send(HEADER + new CloseExchangeEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
                .correlationId(-2).reason(closure).idFloor(0).encodedLength());
        }
        assertEquals(closure.name(), service.core.closure().name());
    }
}
