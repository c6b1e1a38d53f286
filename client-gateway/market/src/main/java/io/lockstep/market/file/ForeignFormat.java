package io.lockstep.market.file;

import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The file formats that are recognised by their first bytes but not supported. Each has advice on converting it to a
 * supported format.
 */
enum ForeignFormat
{
    FEATHER("ARROW1|FEA1", "a Feather file", "read_feather", null),
    PARQUET("PAR1", "a Parquet file", "read_parquet", null),
    HDF5("\\x89HDF", "an HDF5 file", "read_hdf", null),
    PICKLE("\\x80[\\x02-\\x05]", "a Python pickle", null, "save its data frame with to_csv"),
    SQLITE("SQLite format 3", "an SQLite database", null, "export its table as CSV"),
    WORKBOOK("\\xd0\\xcf\\x11\\xe0", "a spreadsheet workbook", null, "save it as CSV"),
    ARCHIVE(
        "\\x28\\xb5\\x2f\\xfd|\\xfd7zXZ|BZh[1-9]1AY|7z\\xbc\\xaf|Rar!\\x1a|\\x04\\x22\\x4d\\x18|PK\\x03\\x04|" +
        ".{257}ustar", "an archive other than a single zip or gzip", null, "unpack it first"),
    WEB_PAGE("\\s*(?i:<!doctype|<html|<\\?xml)", "a web page or XML, and no market data", null, "download it again"),
    LFS_POINTER("version https://git-lfs", "a Git LFS pointer, and not the data", null, "run: git lfs pull");

    private final Pattern magic;
    private final String description;
    private final String pandasReader;
    private final String advice;

    ForeignFormat(final String magic, final String description, final String pandasReader, final String advice)
    {
        this.magic = Pattern.compile(magic, Pattern.DOTALL);
        this.description = description;
        this.pandasReader = pandasReader;
        this.advice = advice;
    }

    /**
     * Returns null for any other content.
     *
     * @param head the first bytes, one in each character.
     */
    static ForeignFormat of(final String head)
    {
        for (final ForeignFormat format : values())
        {
            if (format.magic.matcher(head).lookingAt())
            {
                return format;
            }
        }
        return null;
    }

    /** @param file the content's own file, which exists only after unpacking if {@code isPacked}. */
    String explain(final Path file, final boolean isPacked)
    {
        if (null == pandasReader)
        {
            return "is " + description + "; " + advice;
        }
        final String csv = file.getFileName().toString().replaceFirst("(?<=.)\\.(?!csv$)[^.]*$", "") + ".csv";
        return "is " + description + "; " + (isPacked ? "unpack it, and " : "") + "convert it with:\n" +
            "  python3 -c 'import sys, pandas; pandas." + pandasReader + "(sys.argv[1]).to_csv(sys.argv[2])' " +
            shellWord(file) + " " + shellWord(file.resolveSibling(csv));
    }

    private static String shellWord(final Path path)
    {
        final String text = path.toString();
        return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
