package io.lockstep.client;

import io.lockstep.sbe.client.ChangeListenKeyEncoder;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.client.RevokeApiKeyEncoder;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.ListenKeyAction;
import io.lockstep.sbe.common.MessageHeaderEncoder;

/**
 * Validates and encodes the commands of API keys into the next slot of the {@link Conversation}. Each method returns
 * the encoded length, including the message header. Not thread-safe.
 */
final class ApiKeyEncoder
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PutApiKeyEncoder put = new PutApiKeyEncoder();
    private final RevokeApiKeyEncoder revoke = new RevokeApiKeyEncoder();
    private final ChangeListenKeyEncoder listen = new ChangeListenKeyEncoder();
    private final Conversation target;

    ApiKeyEncoder(final Conversation target)
    {
        this.target = target;
    }

    int put(final ApiKeyRequest request)
    {
        final int length = null == request.sealed ? 0 : request.sealed.length;
        Arguments.given("action", request.action, ApiKeyAction.NULL_VAL);
        Arguments.range("the length of sealed", length, 1, PutApiKeyEncoder.sealedKeyLength());
        Arguments.range(
            "the length of name", null == request.name ? 0 : request.name.length(), 1, PutApiKeyEncoder.nameLength());

        put.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .digestHigh(request.digestHigh)
            .digestLow(request.digestLow)
            .accountId(request.accountId)
            .keyVersion(request.keyVersion)
            .issuedTimeNs(request.issuedTimeNs)
            .permissions(request.permissions)
            .sealedBytes(length)
            .action(request.action)
            .name(request.name)
            .issuedBy(request.issuedBy)
            .putSealedKey(request.sealed, 0, length);
        return MessageHeaderEncoder.ENCODED_LENGTH + put.encodedLength();
    }

    int revoke(final long digestHigh, final long digestLow)
    {
        revoke.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .digestHigh(digestHigh)
            .digestLow(digestLow);
        return MessageHeaderEncoder.ENCODED_LENGTH + revoke.encodedLength();
    }

    int changeListenKey(final ListenKeyAction action, final ApiKeyRequest key, final long openedTimeNs)
    {
        Arguments.given("action", action, ListenKeyAction.NULL_VAL);

        listen.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .digestHigh(key.digestHigh)
            .digestLow(key.digestLow)
            .accountId(key.accountId)
            .keyVersion(key.keyVersion)
            .openedTimeNs(openedTimeNs)
            .action(action);
        return MessageHeaderEncoder.ENCODED_LENGTH + listen.encodedLength();
    }
}
