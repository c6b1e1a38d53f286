package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.Name;
import io.lockstep.sbe.client.ChangeListenKeyDecoder;
import io.lockstep.sbe.client.PutApiKeyDecoder;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.codec.SealedFields;
import org.agrona.DirectBuffer;

/** Decodes the commands of API keys and listen keys, and passes them to the core. Allocates nothing. */
final class ApiKeyIngress
{
    private final ApiKeyState key = new ApiKeyState();
    private final ExchangeStateMachine core;

    ApiKeyIngress(final ExchangeStateMachine core)
    {
        this.core = core;
    }

    CommandOutcome changeListenKey(final ChangeListenKeyDecoder listen)
    {
        key.reset(listen.digestHigh(), listen.digestLow());
        key.accountId = listen.accountId();
        key.version = listen.keyVersion();
        key.listenOpenedTimeNs = listen.openedTimeNs();
        return core.changeListenKey(ListenKeyAction.of(listen.actionRaw()), key);
    }

    /** @param requestedBy empty unless the command is attributed. */
    CommandOutcome put(final PutApiKeyDecoder put, final Name requestedBy)
    {
        final DirectBuffer buffer = put.buffer();
        final int body = put.offset();
        final ApiKeyAction action = ApiKeyAction.of(put.actionRaw());
        key.reset(put.digestHigh(), put.digestLow());
        key.accountId = put.accountId();
        key.version = put.keyVersion();
        key.permissions = put.permissions();
        AsciiFields.get(buffer, body + PutApiKeyDecoder.nameEncodingOffset(), key.name);
        SealedFields.get(buffer, body + PutApiKeyDecoder.sealedKeyEncodingOffset(), put.sealedBytes(), key);
        if (ApiKeyAction.RESTORE == action)
        {
            key.issuedTimeNs = put.issuedTimeNs();
            AsciiFields.get(buffer, body + PutApiKeyDecoder.issuedByEncodingOffset(), key.issuedBy);
        }
        else if (ApiKeyAction.IMPORT != action)
        {
            key.issuedBy.set(requestedBy);
        }
        return core.putApiKey(action, key);
    }
}
