package io.lockstep.service;

import io.lockstep.core.RecoveryPolicy.Phase;
import io.lockstep.sbe.client.UnlockKeysEncoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.proof.RestoreToken;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Who may send what in each phase of a restore, under an approval rule. {@link AccessTableTest} has no rule. */
class RecoveryPolicyTest
{
    private static final RestoreToken TOKEN = new RestoreToken(1, 2);
    /** An API key; an operator; one who falsely claims a correction; and one who has also shown the token, if any. */
    private static final String SENDERS = "kofc";

    /** Each cell has the senders whose command is applied at once. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # command         | NONE | CLOSED | CORRECTING | CORRECTED | AWAITING_OPEN | SUPERSEDED
        create account    | kofc | ofc    | oc         | oc        | kofc          | kofc
        withdraw          | kofc | -      | c          | c         | -             | -
        adjust much       | -    | -      | c          | c         | -             | -
        release a hold    | kofc | -      | c          | c         | -             | -
        settle a hold     | kofc | ofc    | oc         | oc        | kofc          | kofc
        cancel an order   | k    | kfc    | kc         | kc        | k             | k
        close for restore | -    | kofc   | koc        | koc       | c             | c
        open              | kofc | ofc    | c          | oc        | kofc          | c
        """)
    void shouldAcceptACommandOnlyFromTheseSenders(final ArgumentsAccessor row)
    {
        for (final Phase phase : Phase.values())
        {
            final StringBuilder accepted = new StringBuilder();
            SENDERS.chars().filter((sender) -> isApplied(enter(phase), sender, row.getString(0)))
                .forEach(accepted::appendCodePoint);

            assertEquals(row.getString(1 + phase.ordinal()).replace("-", ""), accepted.toString(), phase.name());
        }
    }

    private static ControlFixture enter(final Phase phase)
    {
        final ControlFixture exchange = new ControlFixture();
        final ServiceFixture service = exchange.service;
        exchange.send(service.limit(1001, Side.SELL, 5_000_000, 100, "resting"));
        exchange.send(exchange.hold(7, "held"));
        exchange.send(exchange.rule(100, 100));
        if (Phase.CLOSED == phase)
        {
            exchange.send(exchange.node, exchange.close(ClosureReason.RESTORE, 0));
        }
        else if (Phase.NONE != phase)
        {
            exchange.restore(TOKEN);
            exchange.send(exchange.node, exchange.claim(TOKEN));
        }

        if (Phase.CORRECTED == phase)
        {
            exchange.send(
                exchange.node, new UnlockKeysEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).limit());
        }
        else if (Phase.AWAITING_OPEN == phase)
        {
            exchange.send(
                exchange.node, exchange.attributed("root", "restore:", exchange.close(ClosureReason.OPERATOR, 0)));
        }
        else if (Phase.SUPERSEDED == phase)
        {
            exchange.send(exchange.node, exchange.close(ClosureReason.SUPERSEDED, 0));
        }
        assertEquals(phase, service.core.recovery().phase());
        return exchange;
    }

    private static boolean isApplied(final ControlFixture exchange, final int sender, final String command)
    {
        if ('c' == sender)
        {
            exchange.send(exchange.operator, exchange.claim(TOKEN));
        }
        final int length = switch (command)
        {
            case "create account" -> exchange.service.createAccount(77);
            case "withdraw" -> exchange.withdraw(5, "lost");
            case "adjust much" -> exchange.adjust(101, "lost");
            case "release a hold" -> exchange.complete("held", false);
            case "settle a hold" -> exchange.complete("held", true);
            case "cancel an order" -> exchange.cancel(1001, "resting");
            case "close for restore" -> exchange.close(ClosureReason.RESTORE, 0);
            case "open" -> exchange.open();
            default -> throw new IllegalArgumentException(command);
        };
        final RejectCode code = switch (sender)
        {
            case 'k' -> exchange.send(length);
            case 'o' -> exchange.send(exchange.operator, length);
            default -> exchange.correct(length);
        };
        // A money command that a correction may yet apply gets an unknown outcome in place of its reject.
        return RejectCode.NONE == code && !exchange.told().contains("UNCONFIRMED");
    }
}
