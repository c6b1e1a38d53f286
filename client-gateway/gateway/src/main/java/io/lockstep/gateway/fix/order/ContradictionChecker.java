package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixFields;
import io.lockstep.gateway.fix.FixRejectException;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;

import java.math.BigInteger;
import java.util.regex.Pattern;

import static io.lockstep.gateway.fix.order.OrderTags.ACCOUNT;
import static io.lockstep.gateway.fix.order.OrderTags.CURRENCY;
import static io.lockstep.gateway.fix.order.OrderTags.SYMBOL;

/**
 * Rejects an order that names an account other than its API key's, or currencies other than its symbol's. The key and
 * the symbol take precedence, so such an order would trade where its sender does not expect it. Stateless.
 */
final class ContradictionChecker
{
    /** Only a numeric Account is checked. Any other value is the client's own name for its account. */
    private static final Pattern ACCOUNT_ID = Pattern.compile("[0-9]+");
    private static final int ISO_CODE_LENGTH = 3;

    private ContradictionChecker()
    {
    }

    static void check(final FixFields request, final long accountId, final ReferenceData data)
    {
        final String account = request.optional(ACCOUNT);
        if (null != account && ACCOUNT_ID.matcher(account).matches() &&
            !BigInteger.valueOf(accountId).equals(new BigInteger(account)))
        {
            throw FixRejectException.invalid(
                ACCOUNT, "Account (1) must be " + accountId + ", the account of the key, not " + account);
        }
        final String currency = request.optional(CURRENCY);
        // An unknown symbol is skipped here, because the HTTP route rejects it.
        final Instrument instrument =
            null != currency && request.has(SYMBOL) ? data.instrument(request.required(SYMBOL)) : null;
        if (null != instrument && !names(currency, instrument.base()) && !names(currency, instrument.quote()))
        {
            throw FixRejectException.invalid(CURRENCY, "Currency (15) must be " + instrument.base().code() + " or " +
                instrument.quote().code() + ", not " + currency);
        }
    }

    /** The standard's currencies have three letters, so a client may write USD for USDT. */
    private static boolean names(final String currency, final Asset asset)
    {
        return currency.equalsIgnoreCase(asset.code()) ||
            ISO_CODE_LENGTH == currency.length() && asset.code().regionMatches(true, 0, currency, 0, ISO_CODE_LENGTH);
    }
}
