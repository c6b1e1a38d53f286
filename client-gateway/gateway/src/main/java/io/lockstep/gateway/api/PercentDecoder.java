package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiErrors;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Strictly decodes the percent-encoded names and values of a query or a form. Stateless. */
final class PercentDecoder
{
    private PercentDecoder()
    {
    }

    static String decode(final String raw)
    {
        if (isPlain(raw))
        {
            return raw;
        }
        final byte[] bytes = new byte[raw.length()];
        int length = 0;
        for (int i = 0; i < raw.length(); i++)
        {
            final char c = raw.charAt(i);
            if ('%' == c)
            {
                final int high = i + 2 < raw.length() ? Character.digit(raw.charAt(i + 1), 16) : -1;
                final int low = i + 2 < raw.length() ? Character.digit(raw.charAt(i + 2), 16) : -1;
                if (high < 0 || low < 0)
                {
                    throw malformedEncoding();
                }
                bytes[length++] = (byte)(high << 4 | low);
                i += 2;
            }
            else
            {
                bytes[length++] = (byte)('+' == c ? ' ' : c);
            }
        }
        try
        {
            return StandardCharsets.UTF_8.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .decode(ByteBuffer.wrap(bytes, 0, length))
                .toString();
        }
        catch (final CharacterCodingException ex)
        {
            throw malformedEncoding();
        }
    }

    /** Whether the text needs no decoding. Non-ASCII bytes need UTF-8 decoding even if they are not percent-encoded. */
    private static boolean isPlain(final String raw)
    {
        for (int i = 0; i < raw.length(); i++)
        {
            final char c = raw.charAt(i);
            if ('%' == c || '+' == c || c > Byte.MAX_VALUE)
            {
                return false;
            }
        }
        return true;
    }

    private static RuntimeException malformedEncoding()
    {
        return ApiErrors.badRequest(
            -1100, "Illegal characters found in a parameter.", "percent-encoding: must be UTF-8, two hex digits each");
    }
}
