package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.Name;
import io.lockstep.sbe.client.ChangeListenKeyDecoder;
import io.lockstep.sbe.client.PutApiKeyDecoder;
import io.lockstep.sbe.client.RevokeApiKeyDecoder;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.codec.SealedFields;
import org.agrona.DirectBuffer;

/** Decodes the commands of API keys and listen keys, and passes them to the core. Allocates nothing. */
final class ApiKeyIngress
{
    private final PutApiKeyDecoder put = new PutApiKeyDecoder();
    private final RevokeApiKeyDecoder revoke = new RevokeApiKeyDecoder();
    private final ChangeListenKeyDecoder listen = new ChangeListenKeyDecoder();
    private final ApiKeyState key = new ApiKeyState();
    private final ExchangeStateMachine core;

    ApiKeyIngress(final ExchangeStateMachine core)
    {
        this.core = core;
    }

    /** @param requestedBy empty unless the command is attributed. */
    CommandOutcome apply(final CommandDecoder decoder, final DirectBuffer buffer, final Name requestedBy)
    {
        if (CommandKind.PUT_API_KEY == decoder.kind())
        {
            return put(decoder, buffer, requestedBy);
        }
        if (CommandKind.REVOKE_API_KEY == decoder.kind())
        {
            revoke.wrap(buffer, decoder.body(), decoder.blockLength(), decoder.version());
            return core.revokeApiKey(revoke.digestHigh(), revoke.digestLow());
        }

        listen.wrap(buffer, decoder.body(), decoder.blockLength(), decoder.version());
        key.reset(listen.digestHigh(), listen.digestLow());
        key.accountId = listen.accountId();
        key.version = listen.keyVersion();
        key.listenOpenedTimeNs = listen.openedTimeNs();
        return core.changeListenKey(ListenKeyAction.of(listen.actionRaw()), key);
    }

    private CommandOutcome put(final CommandDecoder decoder, final DirectBuffer buffer, final Name requestedBy)
    {
        final int body = decoder.body();
        put.wrap(buffer, body, decoder.blockLength(), decoder.version());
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
