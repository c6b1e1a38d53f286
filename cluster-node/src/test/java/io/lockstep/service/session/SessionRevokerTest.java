package io.lockstep.service.session;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.service.status.IssuedPrincipals;
import org.junit.jupiter.api.Test;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SessionRevokerTest
{
    private final SessionRevoker revoker = new SessionRevoker((principal) -> true, new IssuedPrincipals());

    @Test
    void shouldEndSessionsThatARotationOrOtherLogonsHaveOvertaken()
    {
        final ApiKeyState key = new ApiKeyState();
        key.reset(-1, -1);
        key.accountId = 7;
        key.permissions = 32;
        key.sealedLength = 1;
        key.issuedTimeNs = 5;
        revoker.onApiKey(key);

        assertFalse(open(1, 4).tradesFor(7));
        LongStream.rangeClosed(2, 9).forEach((id) -> assertTrue(open(id, 5).tradesFor(7)));

        final Set<Object> closed = new HashSet<>();
        final Set<Long> told = new HashSet<>();
        revoker.onTick(stub(Cluster.class,
            (proxy, method, args) -> "role".equals(method.getName()) ? Cluster.Role.LEADER : closed.add(args[0])),
            told::add);
        assertEquals(Set.of(1L, 9L), closed);
        assertEquals(Set.of(1L), told, "the key of a surplus session is still valid");
    }

    private Principal open(final long sessionId, final long issuedTimeNs)
    {
        final ConnectedSession session = new ConnectedSession(
            stub(ClientSession.class, (proxy, method, args) -> sessionId),
            Principal.issued("f".repeat(32), 7, issuedTimeNs));
        revoker.onOpen(session);
        return session.principal();
    }

    private static <T> T stub(final Class<T> type, final InvocationHandler handler)
    {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, handler));
    }
}
