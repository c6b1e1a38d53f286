package io.lockstep.testing;

import io.lockstep.sbe.client.BeginEpochEncoder;
import io.lockstep.sbe.client.ClaimRestoreEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.OpenExchangeEncoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.RestoreToken;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Takes a running cluster through the commands of a restore, without losing anything. */
public final class TestRestores
{
    private static final RestoreToken TOKEN = new RestoreToken(1, 2);

    private TestRestores()
    {
    }

    public static void beginEpoch(final TestCluster cluster)
    {
        try (TestClient client = cluster.connect(TestPrincipals.PREPARER))
        {
            apply(client, new CloseExchangeEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .correlationId(client.nextCorrelationId()).reason(ClosureReason.RESTORE));
            apply(client, new BeginEpochEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .correlationId(client.nextCorrelationId()).tokenDigest(TOKEN.digest()));
        }
    }

    public static void open(final TestCluster cluster)
    {
        try (TestClient client = cluster.connect(TestPrincipals.ADMIN))
        {
            apply(client, new ClaimRestoreEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .correlationId(client.nextCorrelationId()).tokenHigh(TOKEN.high()).tokenLow(TOKEN.low()));
            apply(client, new OpenExchangeEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .correlationId(client.nextCorrelationId()));
        }
    }

    private static void apply(final TestClient client, final MessageEncoderFlyweight command)
    {
        assertEquals(RejectCode.NONE, TestClient.result(client.call(command.buffer(), command.limit()).get(0)).code());
    }
}
