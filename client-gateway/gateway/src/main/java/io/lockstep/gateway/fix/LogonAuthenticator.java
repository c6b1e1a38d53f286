package io.lockstep.gateway.fix;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.KeyType;
import io.lockstep.gateway.security.RecvWindowValidator;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.sbe.common.ClientOrderIdReuse;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Checks a Logon against its profile's rules, and authenticates its API key through the same request filter as HTTP.
 */
final class LogonAuthenticator
{
    private static final Pattern BINANCE_COMP_ID = Pattern.compile("[a-zA-Z0-9_-]{1,8}");
    private static final Pattern PLAIN_COMP_ID = Pattern.compile("[a-zA-Z0-9_.-]{1,64}");
    private static final int MIN_BINANCE_HEARTBEAT_SECONDS = 5;
    private static final int MAX_HEARTBEAT_SECONDS = 60;
    private static final int BAD_SIGNATURE = -1022;
    private static final int DROP_COPY_NOT_ALLOWED = -1184;
    private static final int DROP_COPY_REQUIRED = -1185;

    private final SessionServices services;
    private final FixProfile profile;
    private final SessionKind kind;
    private final InetAddress address;

    LogonAuthenticator(
        final SessionServices services, final FixProfile profile, final SessionKind kind, final InetAddress address)
    {
        this.services = services;
        this.profile = profile;
        this.kind = kind;
        this.address = address;
    }

    /** Returns the key of an acceptable Logon. Throws an {@link ApiException} or a {@link FixRejectException}. */
    ApiKey authenticate(final FixMessage logon)
    {
        checkHeader(logon);
        if (FixProfile.BINANCE == profile)
        {
            checkBinanceFields(logon);
        }
        try
        {
            final ApiKey key = prove(logon);
            kind.permissions().forEach((permission) -> ApiRequestFilter.require(key, permission));
            services.gate().interceptor().admit("session.logon", key, address);
            return key;
        }
        catch (final ApiException ex)
        {
            throw inFixTerms(ex, logon);
        }
    }

    /**
     * Checks an authenticated Logon for a replay. Completes on any thread, with the error if it may be one, and
     * otherwise with null.
     */
    CompletableFuture<ApiException> claim(final FixMessage logon, final ApiKey key)
    {
        if (!logon.has(Tags.RAW_DATA))
        {
            return CompletableFuture.completedFuture(null);
        }
        final RequestKey identity = RequestKey.of(
            TimeUnit.MICROSECONDS.toNanos(logon.sendingTimeUs() - services.gate().interceptor().clockOffsetUs(key)),
            ClientOrderIdReuse.AS_COMMAND, logon.required(Tags.USERNAME).getBytes(StandardCharsets.UTF_8),
            signedBytes(logon));
        return services.logons().claim(identity, key.accountId(), kind, address, services.epochMicros().getAsLong());
    }

    private static byte[] signedBytes(final FixMessage logon)
    {
        return String.join(
            String.valueOf(FixWriter.SOH), logon.type(), logon.required(Tags.SENDER_COMP_ID),
            logon.required(Tags.TARGET_COMP_ID), logon.required(Tags.MSG_SEQ_NUM), logon.required(Tags.SENDING_TIME))
            .getBytes(StandardCharsets.UTF_8);
    }

    private void checkHeader(final FixMessage logon)
    {
        if (!profile.compId().equals(logon.required(Tags.TARGET_COMP_ID)))
        {
            throw FixRejectException.invalid(Tags.TARGET_COMP_ID, "TargetCompID(56): must be " +
                FixProfile.PLAIN.compId() + " for FIX 4.4 or " + FixProfile.BINANCE.compId() +
                " for Binance's profile, not " + logon.required(Tags.TARGET_COMP_ID));
        }
        final Pattern compId = FixProfile.BINANCE == profile ? BINANCE_COMP_ID : PLAIN_COMP_ID;
        if (!compId.matcher(logon.required(Tags.SENDER_COMP_ID)).matches())
        {
            throw FixRejectException.invalid(Tags.SENDER_COMP_ID,
                "SenderCompID(49): must match " + compId + ", not " + logon.required(Tags.SENDER_COMP_ID));
        }
        final int minSeconds = FixProfile.BINANCE == profile ? MIN_BINANCE_HEARTBEAT_SECONDS : 1;
        final long seconds = logon.requiredLong(Tags.HEART_BT_INT);
        if (seconds < minSeconds || seconds > MAX_HEARTBEAT_SECONDS)
        {
            throw FixRejectException.invalid(Tags.HEART_BT_INT,
                "HeartBtInt(108): must be from " + minSeconds + " to " + MAX_HEARTBEAT_SECONDS + ", not " + seconds);
        }
    }

    private void checkBinanceFields(final FixMessage logon)
    {
        logon.required(Tags.RAW_DATA);
        logon.required(Tags.MESSAGE_HANDLING);
        final boolean isDropCopy = SessionKind.DROP_COPY == kind;
        if (isDropCopy != logon.isSet(Tags.DROP_COPY_FLAG))
        {
            throw ApiErrors.badRequest(
                isDropCopy ? DROP_COPY_REQUIRED : DROP_COPY_NOT_ALLOWED, "This port serves " + kind.words() + '.',
                "DropCopyFlag(9406): must " + (isDropCopy ? "" : "not ") + "be Y");
        }
    }

    private ApiKey prove(final FixMessage logon)
    {
        final String apiKey = logon.required(Tags.USERNAME);
        final byte[] signed = signedBytes(logon);
        final String signature = logon.has(Tags.RAW_DATA) ?
            logon.required(Tags.RAW_DATA) : signatureByPassword(signed, logon.required(Tags.PASSWORD));
        final ApiKey key = services.gate().prove(apiKey, new SignedPayload(signed, new byte[0], signature), address);
        if (FixProfile.BINANCE == profile && KeyType.ED25519 != key.type())
        {
            throw ApiErrors.notPermitted("Username(553): Binance's profile takes Ed25519 keys, not " + key.type());
        }
        final long nowUs = services.epochMicros().getAsLong() + services.gate().interceptor().clockOffsetUs(key);
        if (logon.has(Tags.RAW_DATA) || logon.has(Tags.RECV_WINDOW))
        {
            RecvWindowValidator.check(Long.toString(logon.sendingTimeUs()), logon.optional(Tags.RECV_WINDOW), nowUs);
        }
        else
        {
            SessionRules.checkAccuracy(logon, nowUs);
        }
        return key;
    }

    /**
     * Signs with the password as the HMAC secret. The signature is valid only if the password is the key's secret, so a
     * password goes through the same constant-time checks as a signature.
     */
    private static String signatureByPassword(final byte[] signed, final String password)
    {
        return HexFormat.of().formatHex(new ApiKey("password", password, ApiKey.NO_ACCOUNT, Set.of())
            .sign(new SignedPayload(signed, new byte[0], null)));
    }

    private static ApiException inFixTerms(final ApiException error, final FixMessage logon)
    {
        final String detail;
        if (BAD_SIGNATURE == error.code())
        {
            detail = (logon.has(Tags.RAW_DATA) ?
                "RawData(96): must sign the values of 35, 49, 56, 34 and 52, joined by SOH" :
                "Password(554): must be the secret of an HMAC key") + "; the key must not require route signatures";
        }
        else
        {
            detail = null == error.detail() ? null : error.detail()
                .replace("X-MBX-APIKEY: header with", "Username(553):").replace("X-MBX-APIKEY", "Username(553)")
                .replace("timestamp:", "SendingTime(52):");
        }
        return new ApiException(error.httpStatus(), error.code(), error.getMessage(), detail, null);
    }
}
