package io.lockstep.settlement.loss;

import java.util.Arrays;
import java.util.StringJoiner;

/**
 * One line of {@code corrections.csv}: a command that repeats the effect of lost events.
 *
 * @param eventSeq the lost event that it stems from; the last one if there are several.
 * @param accountId 0 if it concerns no account.
 * @param subject the asset or market, for the reader.
 * @param amount a decimal, for the reader; may be empty.
 * @param arguments the command's other fields, as {@code name=value} separated by spaces.
 */
record Correction(
    long eventSeq,
    CorrectionAction action,
    long accountId,
    String subject,
    String amount,
    String transferId,
    String arguments)
{
    static final String HEADER = "id,event_seq,action,account_id,subject,amount,transfer_id,arguments";

    /** Parses a line of {@link #line}. */
    static Correction of(final String line)
    {
        final String[] fields = line.split(",", -1);
        return new Correction(Long.parseLong(fields[1]), CorrectionAction.valueOf(fields[2]),
            fields[3].isEmpty() ? 0 : Long.parseLong(fields[3]), fields[4], fields[5], fields[6], fields[7]);
    }

    /** Formats {@link #arguments} from alternating names and values. */
    static String arguments(final Object... namesAndValues)
    {
        final StringJoiner text = new StringJoiner(" ");
        for (int i = 0; i < namesAndValues.length; i += 2)
        {
            text.add(namesAndValues[i] + "=" + namesAndValues[i + 1]);
        }
        return text.toString();
    }

    /** No field needs quoting: the core allows no comma in codes, symbols and ids. */
    String line(final String id)
    {
        return String.join(",", id, Long.toString(eventSeq), action.name(),
            0 == accountId ? "" : Long.toString(accountId), subject, amount, transferId, arguments);
    }

    Correction withTransferId(final String other)
    {
        return new Correction(eventSeq, action, accountId, subject, amount, other, arguments);
    }

    String text(final String name)
    {
        return Arrays.stream(arguments.split(" ")).filter((argument) -> argument.startsWith(name + "=")).findFirst()
            .orElseThrow().substring(name.length() + 1);
    }

    long number(final String name)
    {
        return Long.parseLong(text(name));
    }

    int integer(final String name)
    {
        return Integer.parseInt(text(name));
    }
}
