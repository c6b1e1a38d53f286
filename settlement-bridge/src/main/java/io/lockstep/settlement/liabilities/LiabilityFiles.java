package io.lockstep.settlement.liabilities;

import com.fasterxml.jackson.annotation.Nulls;
import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonNodes;
import org.agrona.collections.Long2LongHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads and writes the files of a proof: the public statement, the exchange's private balances, and customers'
 * inclusion proofs.
 */
final class LiabilityFiles
{
    /** The published statement. */
    static final String PUBLIC = "liabilities.json";
    /** The balances by account, and the secret from which the salts are derived. */
    static final String PRIVATE = "balances.private.csv";

    private static final String ROOT = "root";
    private static final String BALANCE = "[0-9]{1,9},[0-9]{1,18},-?[0-9]{1,19}";
    // Amounts are strings, because many JSON parsers cannot hold 64-bit numbers.
    private static final JsonMapper JSON =
        JsonNodes.mapper().enable(JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS)
        .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .changeDefaultNullHandling((nulls) -> nulls.withContentNulls(Nulls.FAIL))
        .build();

    private LiabilityFiles()
    {
    }

    static void write(
        final Path directory, final byte[] secret, final Map<Integer, Long2LongHashMap> balances,
        final Liabilities liabilities) throws IOException
    {
        Files.createDirectories(directory);
        setAside(directory);
        final Path hidden = directory.resolve(PRIVATE);
        Files.deleteIfExists(hidden);
        if (hidden.getFileSystem().supportedFileAttributeViews().contains("posix"))
        {
            Files.createFile(
                hidden, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        try (BufferedWriter out = Files.newBufferedWriter(hidden))
        {
            out.write("secret," + HexFormat.of().formatHex(secret) + "\nasset_id,account_id,balance\n");
            for (final Map.Entry<Integer, Long2LongHashMap> asset : balances.entrySet())
            {
                for (final Map.Entry<Long, Long> balance : asset.getValue().entrySet())
                {
                    out.write(asset.getKey() + "," + balance.getKey() + "," + balance.getValue() + '\n');
                }
            }
        }
        final ObjectNode published = JSON.createObjectNode().put(ROOT, liabilities.root());
        published.setAll(JSON.<ObjectNode>valueToTree(liabilities));
        // Written last, because its presence means that the private file is complete.
        Files.write(directory.resolve(PUBLIC), JSON.writeValueAsBytes(published));
    }

    /**
     * Moves an earlier proof to a subdirectory instead of overwriting it. That proof may have been published, and its
     * secret is needed to issue inclusion proofs to customers.
     */
    private static void setAside(final Path directory) throws IOException
    {
        final Path published = directory.resolve(PUBLIC);
        if (Files.exists(published))
        {
            final Path earlier = Files.createDirectories(directory.resolve(readPublic(published).root()));
            for (final String name : List.of(PRIVATE, PUBLIC))
            {
                if (Files.exists(directory.resolve(name)))
                {
                    Files.move(directory.resolve(name), earlier.resolve(name), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            System.out.println("moved the earlier proof to " + earlier);
        }
    }

    /**
     * Reads the statement, and checks it against the root hash in the file. Files of earlier releases have no root
     * hash.
     */
    private static Liabilities readPublic(final Path file) throws IOException
    {
        final String problem = "is not a valid " + PUBLIC;
        final ObjectNode published = read(file, Files.readAllBytes(file), ObjectNode.class, problem);
        final JsonNode root = published.remove(ROOT);
        final Liabilities liabilities = read(file, JSON.writeValueAsBytes(published), Liabilities.class, problem);
        if (null != root && !liabilities.root().equals(JsonNodes.text(root)))
        {
            throw new IllegalArgumentException(
                file + " was changed: its root must be " + liabilities.root() + ", not " + JsonNodes.write(root));
        }
        return liabilities;
    }

    private static <T> T read(final Path file, final byte[] json, final Class<T> type, final String problem)
        throws IOException
    {
        try
        {
            final T read = JSON.readValue(json, type);
            if (null != read)
            {
                return read;
            }
            throw new IllegalArgumentException(file + " " + problem + ": it is empty");
        }
        catch (final JacksonIOException ex)
        {
            throw ex.getCause();
        }
        catch (final JacksonException ex)
        {
            throw new IllegalArgumentException(file + " " + problem + ": " + JsonErrors.describe(ex));
        }
    }

    /** Rebuilds the trees from the files that {@link #write} created. */
    static LiabilityProof read(final Path directory) throws IOException
    {
        final Liabilities liabilities = readPublic(directory.resolve(PUBLIC));
        final Map<Integer, Long2LongHashMap> balances = new TreeMap<>();
        final byte[] secret;
        try (BufferedReader in = Files.newBufferedReader(directory.resolve(PRIVATE)))
        {
            secret = HexFormat.of().parseHex(line(in, "secret,[0-9a-f]{64}").substring("secret,".length()));
            line(in, "asset_id,account_id,balance");
            for (String line = line(in, BALANCE); null != line; line = line(in, BALANCE))
            {
                final String[] fields = line.split(",");
                balances.computeIfAbsent(Integer.valueOf(fields[0]), (assetId) -> new Long2LongHashMap(0))
                    .put(Long.parseLong(fields[1]), Long.parseLong(fields[2]));
            }
        }
        return new LiabilityProof(secret, balances, (trees) -> liabilities);
    }

    /** Returns the next line, which must match the pattern; null at the end of the balances. */
    private static String line(final BufferedReader in, final String pattern) throws IOException
    {
        final String line = in.readLine();
        if (null == line ? !BALANCE.equals(pattern) : !line.matches(pattern))
        {
            // Do not print the line: it may hold the secret.
            throw new IllegalArgumentException(PRIVATE + " was changed: a line must match " + pattern);
        }
        return line;
    }

    static void write(final Path file, final BalanceProof proof) throws IOException
    {
        Files.write(file, JSON.writeValueAsBytes(proof));
    }

    static BalanceProof readProof(final Path file) throws IOException
    {
        return read(file, Files.readAllBytes(file), BalanceProof.class, "is not a balance proof");
    }
}
