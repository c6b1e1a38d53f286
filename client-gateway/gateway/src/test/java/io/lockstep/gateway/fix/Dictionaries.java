package io.lockstep.gateway.fix;

import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;

/** Lets QuickFIX/J judge what the gateway sends. */
public final class Dictionaries
{
    /** QuickFIX/J's own dictionary of the standard. */
    static final String STOCK_PATH = "FIX44.xml";

    private static final DataDictionary STOCK = load(STOCK_PATH);
    private static final DataDictionary PLAIN = load(pathOf(FixProfile.PLAIN));
    private static final DataDictionary BINANCE = load(pathOf(FixProfile.BINANCE));

    private Dictionaries()
    {
    }

    /** Fails unless the message is valid by its profile's dictionary, and a plain one by the standard's too. */
    public static Message validate(final FixProfile profile, final String text)
    {
        if (FixProfile.PLAIN == profile)
        {
            validate(STOCK, STOCK_PATH, text);
        }
        return validate(of(profile), profile.dictionaryPath(), text);
    }

    static DataDictionary of(final FixProfile profile)
    {
        return FixProfile.PLAIN == profile ? PLAIN : BINANCE;
    }

    static String pathOf(final FixProfile profile)
    {
        return profile.dictionaryPath().substring(1);
    }

    private static Message validate(final DataDictionary dictionary, final String name, final String text)
    {
        try
        {
            final Message message = new Message(text, dictionary, true);
            dictionary.validate(message);
            return message;
        }
        catch (final InvalidMessage | FieldException | FieldNotFound | IncorrectDataFormat | IncorrectTagValue ex)
        {
            throw new AssertionError(name + ": " + ex.getMessage() + " in " + text.replace('\u0001', '|'), ex);
        }
    }

    private static DataDictionary load(final String path)
    {
        try
        {
            return new DataDictionary(path);
        }
        catch (final ConfigError ex)
        {
            throw new AssertionError(path, ex);
        }
    }
}
