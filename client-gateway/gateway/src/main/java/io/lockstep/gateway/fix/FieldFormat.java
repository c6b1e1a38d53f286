package io.lockstep.gateway.fix;

/** The syntax of a field's value. */
enum FieldFormat
{
    TEXT("text"),
    CHAR("one character"),
    BOOLEAN("Y or N"),
    INTEGER("an integer"),
    UNSIGNED("an integer without a sign"),
    DECIMAL("a decimal number"),
    TIMESTAMP("YYYYMMDD-HH:MM:SS with 0, 3, 6 or 9 decimals");

    private final String wording;

    FieldFormat(final String wording)
    {
        this.wording = wording;
    }

    /** The format of a data type of the dictionary. */
    static FieldFormat of(final String type)
    {
        return switch (type)
        {
            case "CHAR" -> CHAR;
            case "BOOLEAN" -> BOOLEAN;
            case "INT" -> INTEGER;
            case "LENGTH", "NUMINGROUP", "SEQNUM" -> UNSIGNED;
            case "AMT", "FLOAT", "PERCENTAGE", "PRICE", "PRICEOFFSET", "QTY" -> DECIMAL;
            case "UTCTIMESTAMP" -> TIMESTAMP;
            default -> TEXT;
        };
    }

    String wording()
    {
        return wording;
    }

    boolean accepts(final String value)
    {
        return switch (this)
        {
            case CHAR -> 1 == value.length();
            case BOOLEAN -> "Y".equals(value) || "N".equals(value);
            case INTEGER, UNSIGNED, DECIMAL -> isNumber(value);
            case TIMESTAMP -> UtcTimestamps.MALFORMED != UtcTimestamps.parseUs(value);
            default -> true;
        };
    }

    private boolean isNumber(final String value)
    {
        final int point = DECIMAL == this ? value.indexOf('.') : -1;
        boolean hasDigit = false;
        for (int i = UNSIGNED != this && value.startsWith("-") ? 1 : 0; i < value.length(); i++)
        {
            if (i != point && (value.charAt(i) < '0' || value.charAt(i) > '9'))
            {
                return false;
            }
            hasDigit |= i != point;
        }
        return hasDigit;
    }
}
