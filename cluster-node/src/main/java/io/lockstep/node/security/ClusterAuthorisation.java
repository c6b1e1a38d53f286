package io.lockstep.node.security;

import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.security.AuthorisationService;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;

/**
 * Authorises requests to the consensus module. Nodes have full access, which backups need. Administrators may send
 * admin requests, such as for a snapshot.
 */
public enum ClusterAuthorisation implements AuthorisationService
{
    INSTANCE;

    @Override
    public boolean isAuthorised(
        final int protocolId, final int actionId, final Object type, final byte[] encodedPrincipal)
    {
        final Principal principal = Principal.decode(encodedPrincipal);
        return principal.has(Role.NODE) ||
            (principal.has(Role.ADMIN) && MessageHeaderDecoder.SCHEMA_ID == protocolId &&
                AdminRequestDecoder.TEMPLATE_ID == actionId);
    }
}
