package io.lockstep.service;

import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.ingress.CommandKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.lockstep.sbe.common.ClosureReason.OPERATOR;
import static io.lockstep.sbe.common.ClosureReason.RESTORE;
import static io.lockstep.sbe.common.RejectCode.EXCHANGE_CLOSED;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static io.lockstep.service.ControlFixture.CUSTOMER;
import static io.lockstep.service.ControlFixture.USDT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** A restored exchange may hold API keys that were revoked after the backup. */
class RestoreClosureTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ADMIN = 0b1000;

    private final ControlFixture exchange = new ControlFixture();
    private final ServiceFixture service = exchange.service;

    private void restore()
    {
        assertEquals(NONE, exchange.send(exchange.node, exchange.close(RESTORE, 0)));
    }

    @Test
    void shouldLetNoKeyMoveMoney()
    {
        exchange.send(service.deposit(CUSTOMER, USDT, 5, "credited"));
        exchange.send(exchange.hold(7, "held"));
        exchange.send(exchange.rule(100, 100));
        exchange.as("alice", exchange.adjust(101, "waiting"));
        final long approvalId = exchange.lastApproval().approvalId();
        restore();
        final long available = exchange.available();

        assertEquals(EXCHANGE_CLOSED, exchange.send(service.deposit(CUSTOMER, USDT, 5, "a")));
        assertEquals(EXCHANGE_CLOSED, exchange.as("bob", exchange.adjust(5, "b")));
        assertEquals(EXCHANGE_CLOSED, exchange.as("bob", exchange.adjust(-5, "c")));
        assertEquals(EXCHANGE_CLOSED, exchange.as("bob", exchange.complete("held", true)));
        assertEquals(EXCHANGE_CLOSED, exchange.as("bob", exchange.decide(approvalId, true)));
        assertEquals(NONE, exchange.send(service.deposit(CUSTOMER, USDT, 5, "credited")), "a retry");
        assertEquals(available, exchange.available());

        assertEquals(NONE, exchange.as("bob", exchange.decide(approvalId, false)));
        assertEquals(NONE, exchange.send(exchange.operator, service.deposit(CUSTOMER, USDT, 5, "d")));
    }

    /** It names the exceptions, so that a new administrative command fails here until it has a rule. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = {
        "NEW_.*", "CANCEL_.*", "AMEND_.*", "REPLACE_.*", "MOVE_ORDER", "MASS_CANCEL", ".*_QUERY", "GENESIS.*",
        "DEPOSIT", ".*WITHDRAW.*", "TRANSFER", "ADJUST_BALANCE", "DECIDE_APPROVAL", "CREATE_ACCOUNT",
        "HALT_TRADING", "CLOSE_EXCHANGE", "REVOKE_API_KEY", "CHANGE_LISTEN_KEY", "ORDER_OPTIONS", ".*_COMMAND",
        ".*_REQUEST", ".*_ACK", "BEGIN_EPOCH", "SET_DISK_GUARD", "SET_MAKER_PROTECTION"})
    void shouldTakeAdministrationOnlyFromAnOperator(final CommandKind kind)
    {
        restore();
        final long stateHash = service.core.stateHash();
        assertEquals(EXCHANGE_CLOSED, exchange.as("alice", blank(kind)));
        assertEquals(stateHash, service.core.stateHash());

        assertNotEquals(EXCHANGE_CLOSED, exchange.send(exchange.operator, blank(kind)));
    }

    @Test
    void shouldLetAKeyStopThingsButNotStartThem()
    {
        exchange.send(service.limit(1001, Side.SELL, 5_000_000, 100, "resting"));
        exchange.as("alice", exchange.putKey("leaked", ADMIN, 0));
        restore();

        assertEquals(EXCHANGE_CLOSED, exchange.as("leaked", exchange.putKey("second", ADMIN, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.revokeKey("leaked")));
        assertEquals(NONE, exchange.send(exchange.cancel(1001, "resting")));
        assertEquals(NONE, exchange.as("alice", blank(CommandKind.HALT_TRADING)));
        assertEquals(NONE, exchange.as("alice", service.setStatus(InstrumentStatus.HALT)));
        assertEquals(EXCHANGE_CLOSED, exchange.as("alice", service.setStatus(InstrumentStatus.TRADING)));
        final int sameGroup = UpdateAccountEncoder.feeGroupIdNullValue();
        assertEquals(NONE, exchange.as("alice", update(AccountStatus.NULL_VAL, sameGroup)));
        assertEquals(NONE, exchange.as("alice", update(AccountStatus.SUSPENDED, sameGroup)));
        assertEquals(EXCHANGE_CLOSED, exchange.as("alice", update(AccountStatus.SUSPENDED, 3)));
        assertEquals(EXCHANGE_CLOSED, exchange.as("alice", update(AccountStatus.ACTIVE, sameGroup)));
    }

    @Test
    void shouldLetAGatewayImportItsKeyFile()
    {
        restore();
        final int length = exchange.putKey("filed", ADMIN, 0);
        new PutApiKeyEncoder().wrap(service.buffer, HEADER).action(ApiKeyAction.IMPORT);

        assertEquals(NONE, exchange.send(length));
    }

    @Test
    void shouldTrustKeysAgainWhenAnOperatorEndsTheRestore()
    {
        restore();
        exchange.send(exchange.attributed("alice", "restore:", exchange.close(OPERATOR, 0)));
        exchange.send(exchange.operator, exchange.close(OPERATOR, 0));
        assertEquals(EXCHANGE_CLOSED, exchange.as("alice", exchange.adjust(5, "a")));

        assertEquals(NONE, exchange.correct(exchange.close(OPERATOR, 0)));

        assertEquals(NONE, exchange.as("alice", exchange.adjust(5, "b")));
        assertEquals(EXCHANGE_CLOSED, exchange.as("alice", exchange.withdraw(5, "c")));
    }

    @Test
    void shouldNotRepeatTheRejectOnceACorrectionHasAppliedTheDeposit()
    {
        restore();
        final long available = exchange.available();
        assertEquals(EXCHANGE_CLOSED, exchange.send(keyed(1, service.deposit(CUSTOMER, USDT, 5, "lost"))));
        assertEquals(EXCHANGE_CLOSED, exchange.send(keyed(1, service.deposit(CUSTOMER, USDT, 5, "lost"))));
        final int length = service.deposit(CUSTOMER, USDT, 5, "lost");
        new DepositEncoder().wrap(service.buffer, HEADER).requestTimeNs(service.core.nowNs() + 1);
        assertEquals(NONE, exchange.correct(length));
        exchange.send(exchange.operator, exchange.open());

        assertEquals(NONE, exchange.send(keyed(2, service.deposit(CUSTOMER, USDT, 5, "lost"))));
        assertEquals(available + 5, exchange.available());
    }

    private int keyed(final long key, final int length)
    {
        return exchange.keyed(key, service.core.nowNs(), length);
    }

    /** Encodes a command whose fields are all zero. */
    private int blank(final CommandKind kind)
    {
        exchange.open();
        service.header.templateId(kind.templateId).blockLength(kind.blockLength);
        service.buffer.setMemory(HEADER, kind.blockLength, (byte)0);
        return HEADER + kind.blockLength;
    }

    private int update(final AccountStatus status, final int feeGroupId)
    {
        new UpdateAccountEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(CUSTOMER).accountStatus(status).feeGroupId(feeGroupId).cancelOrders(Bool.TRUE);
        return HEADER + UpdateAccountEncoder.BLOCK_LENGTH;
    }
}
