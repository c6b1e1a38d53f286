package io.lockstep.settlement.export;

import io.lockstep.settlement.sink.ConfigurationException;

import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All inputs other than the events that determine an export's bytes. The .proof file records them.
 *
 * @param mic market identifier code of the venue.
 * @param lei legal entity identifier of the venue's operator, or empty.
 * @param dtis digital token identifiers by asset code.
 * @param format version of the order records. Format 1 computes an order's displayed quantity from its own terms
 *     instead of the book, and ignores the priority that an iceberg loses when it replenishes.
 */
record ExportOptions(String mic, String lei, Map<String, String> dtis, int format)
{
    static final int FORMAT = 2;

    private static final String DTI = "[1-9B-DF-HJ-NP-TV-XZ][0-9B-DF-HJ-NP-TV-XZ]{8}";

    /** @param dtis comma-separated CODE=DTI pairs. */
    static ExportOptions of(final String mic, final String lei, final String dtis, final int format)
    {
        if (!lei.matches("([A-Z0-9]{18}[0-9]{2})?"))
        {
            throw new ConfigurationException("LEI: must be 18 capital letters or digits and two digits, not " + lei);
        }
        final Map<String, String> byAsset = new TreeMap<>();
        for (final String pair : dtis.isEmpty() ? new String[0] : dtis.split(",", -1))
        {
            if (!pair.matches("[\\w.-]+=" + DTI))
            {
                throw new ConfigurationException(
                    "DTI: must be an asset's code, = and nine digits or consonants of ISO 24165, not " + pair);
            }
            byAsset.put(pair.split("=")[0], pair.split("=")[1]);
        }
        return new ExportOptions(mic, lei, byAsset, format);
    }

    static ExportOptions of(final Properties proof)
    {
        final String format = proof.getProperty("format", "1");
        if (!format.matches("[1-" + FORMAT + "]"))
        {
            throw new ConfigurationException("format: must be 1 to " + FORMAT + ", not " + format);
        }
        return of(proof.getProperty("venue.mic"), proof.getProperty("venue.lei", ""),
            proof.getProperty("assets.dti", ""), Integer.parseInt(format));
    }

    /** Returns the optional lines of a .proof file. */
    String proofLines()
    {
        return (1 == format ? "" : "format=" + format + '\n') + (lei.isEmpty() ? "" : "venue.lei=" + lei + '\n') +
            (dtis.isEmpty() ? "" : dtis.entrySet().stream().map((dti) -> dti.getKey() + '=' + dti.getValue())
            .collect(Collectors.joining(",", "assets.dti=", "\n")));
    }
}
