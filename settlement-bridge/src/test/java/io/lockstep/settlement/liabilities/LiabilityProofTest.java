package io.lockstep.settlement.liabilities;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.export.RecordedEvent;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.collections.Long2LongHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LiabilityProofTest
{
    @TempDir
    private Path directory;
    private final BalanceTracker book = new BalanceTracker();

    @BeforeEach
    void publish() throws IOException
    {
        final RecordedEvent recorded = new RecordedEvent();
        for (final SettlementEvent event : EventStreamFixture.random(5, 2_000).events())
        {
            book.onEvent(recorded.wrap(event.buffer(), 0, event.bytes().length, event.chainHash()));
        }
        LiabilityTool.publish(book, directory);
    }

    private Set<Long> accounts()
    {
        final Set<Long> accounts = new HashSet<>();
        book.balances().values().forEach((byAccount) -> accounts.addAll(byAccount.keySet()));
        return accounts;
    }

    @Test
    void shouldProveEveryBalanceAndAddThemUp() throws Exception
    {
        assertTrue(accounts().size() > 3);
        for (final long accountId : accounts())
        {
            final Path file = directory.resolve("balance.json");
            assertEquals(0, run("balance", directory.toString(), "" + accountId, file.toString()));
            final BalanceProof proof = LiabilityFiles.readProof(file);
            assertEquals(0, run("verify", file.toString(), "--root", proof.liabilities().root()));
            for (final BalanceProof.AssetProof asset : proof.assets())
            {
                assertEquals(book.balances().get(asset.assetId()).get(accountId),
                    asset.parts().stream().mapToLong(BalanceProof.PartProof::amount).sum());
            }
        }
        LiabilityFiles.read(directory).liabilities().assets().forEach((asset) -> assertEquals(
            book.balances().get(asset.assetId()).values().stream().mapToLong(Long::longValue).sum(), asset.total()));
    }

    @Test
    void shouldPublishTheRootAndReadAFileWithoutIt() throws IOException
    {
        final Path file = directory.resolve(LiabilityFiles.PUBLIC);
        final String json = Files.readString(file);
        final String root = LiabilityFiles.read(directory).liabilities().root();
        final String field = "\"root\":\"" + root + "\",";
        assertTrue(json.startsWith("{" + field + "\"chainId\""), json);
        assertTrue(json.contains("\"eventSeq\":\"" + book.eventSeq() + '"'), json);

        Files.writeString(file, json.replace(field, ""));
        assertEquals(root, LiabilityFiles.read(directory).liabilities().root());

        Files.writeString(file, json.replace(root, "00"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> LiabilityFiles.read(directory))
            .getMessage().endsWith("its root must be " + root + ", not \"00\""));
    }

    /** Whatever is changed in a customer's file, it no longer leads to the root. */
    @Test
    @Tag("system")
    @Tag("slow")
    void shouldNoticeEveryChangedNumber() throws IOException
    {
        final BalanceProof proof = LiabilityFiles.read(directory).of(accounts().iterator().next());
        final Path file = directory.resolve("balance.json");
        LiabilityFiles.write(file, proof);
        final String json = Files.readString(file);
        final String root = proof.liabilities().root();
        int changes = 0;
        for (int i = 0; i < json.length(); i++)
        {
            final char digit = json.charAt(i);
            // The last character before the end of a hash has bits that do not count.
            if (Character.isDigit(digit) && '=' != json.charAt(i + 1))
            {
                final char other = '0' == digit ? '1' : '0';
                Files.writeString(file, json.substring(0, i) + other + json.substring(i + 1));
                final String around = json.substring(Math.max(0, i - 30), i + 1);
                assertThrows(IllegalArgumentException.class, () ->
                    run("verify", file.toString(), "--root", root), around);
                changes++;
            }
        }
        assertTrue(changes > 100, changes + " changes");
    }

    /** Beside a customer's own nodes stand parts of balances and sums of many, never a balance. */
    @Test
    void shouldShowNobodyTheBalanceOfAnother()
    {
        final Long2LongHashMap balances = new Long2LongHashMap(0);
        for (long accountId = 1; accountId <= 40; accountId++)
        {
            balances.put(accountId, accountId * 1_000_003_000_007L);
        }
        final LiabilityProof all =
            new LiabilityProof(new byte[MerkleHasher.LENGTH], Map.of(1, balances), (trees) -> null);
        final List<Long> shown = new ArrayList<>();
        for (long accountId = 1; accountId <= 40; accountId++)
        {
            all.of(accountId).assets().get(0).parts().forEach((part) ->
                part.path().forEach((sibling) -> shown.add(sibling.node().sum())));
        }
        assertTrue(shown.size() > 40 * BalanceSplitter.COUNT * 6, shown.size() + " sums");
        shown.forEach((sum) -> assertFalse(balances.containsValue(sum), "shows the balance " + sum));
    }

    @Test
    void shouldCutABalanceIntoPartsThatOnlyTheSecretTells()
    {
        final byte[] secret = new byte[MerkleHasher.LENGTH];
        for (final long balance : new long[]{1, 2, 1_000, Long.MAX_VALUE})
        {
            final BalanceSplitter.Part[] parts = new BalanceSplitter(secret).of(7, 1, balance);
            assertEquals(balance, Arrays.stream(parts).mapToLong(BalanceSplitter.Part::amount).sum());
            assertTrue(Arrays.stream(parts).allMatch((part) -> part.amount() >= 0));
        }
        final byte[] other = {1};
        assertArrayEquals(
            new BalanceSplitter(secret).of(7, 1, 9)[0].hash(), new BalanceSplitter(secret).of(7, 1, 9)[0].hash());
        assertNotEquals(Arrays.toString(new BalanceSplitter(secret).of(7, 1, 9)[0].hash()),
            Arrays.toString(new BalanceSplitter(other).of(7, 1, 9)[0].hash()));
    }

    /** It may be published already, and then customers ask for files of it. */
    @Test
    void shouldKeepAnEarlierProofInTheSameFolder() throws Exception
    {
        final String root = LiabilityFiles.read(directory).liabilities().root();
        LiabilityTool.publish(book, directory);
        assertNotEquals(root, LiabilityFiles.read(directory).liabilities().root());
        final Path file = directory.resolve("balance.json");
        assertEquals(0, run("balance", directory.resolve(root).toString(),
            "" + accounts().iterator().next(), file.toString()));
        assertEquals(0, run("verify", file.toString(), "--root", root));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "[]", "no JSON", "{\"accountId\":\"1\",\"assets\":null}"})
    void shouldRefuseAFileThatIsNoProof(final String text) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("balance.json"), text);
        final String message = assertThrows(
            IllegalArgumentException.class, () -> run("verify", file.toString())).getMessage();
        assertTrue(message.startsWith(file + " is not a balance proof: "), message);
    }

    /** What is left out of a file must not pass for a balance that was proved. */
    @Test
    void shouldRefuseAProofOfNothing() throws IOException
    {
        final BalanceProof proof = LiabilityFiles.read(directory).of(accounts().iterator().next());
        final int assetId = proof.assets().get(0).assetId();
        for (final List<BalanceProof.AssetProof> assets : List.of(
            List.<BalanceProof.AssetProof>of(), List.of(new BalanceProof.AssetProof(assetId, List.of()))))
        {
            final Path file = directory.resolve("balance.json");
            LiabilityFiles.write(file, new BalanceProof(proof.accountId(), assets, proof.liabilities()));
            assertThrows(IllegalArgumentException.class, () ->
                run("verify", file.toString(), "--root", proof.liabilities().root()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, MerkleHasher.LENGTH - 8, MerkleHasher.LENGTH + 8})
    void shouldRefuseAHashOfAnotherLength(final int length)
    {
        final SumTree.Node leaf = new SumTree.Node(1, new byte[MerkleHasher.LENGTH]);
        assertThrows(ArithmeticException.class, () -> SumTree.climb(
            leaf, List.of(new SumTree.Sibling(true, new SumTree.Node(1, new byte[length])))));
    }

    @Test
    void shouldSayWhichFileOfTheExchangeWasChanged() throws IOException
    {
        final Path file = directory.resolve(LiabilityFiles.PRIVATE);
        Files.writeString(file, Files.readString(file) + "1,2\n");
        final String message = assertThrows(IllegalArgumentException.class, () ->
            run("balance", directory.toString(), "1", "unused")).getMessage();
        assertTrue(message.startsWith(LiabilityFiles.PRIVATE + " was changed: "), message);
    }

    @Test
    void shouldNameWhatIsWrong()
    {
        assertEquals("FAIL  the file belongs to root", assertThrows(IllegalArgumentException.class, () ->
        {
            final Path file = directory.resolve("balance.json");
            LiabilityFiles.write(file, LiabilityFiles.read(directory).of(accounts().iterator().next()));
            run("verify", file.toString(), "--root", "00");
        }).getMessage().substring(0, 30));
    }

    /** Runs the tool, and throws what it would report. */
    private static int run(final String... args)
    {
        final CommandLine line = LiabilityTool.commandLine();
        try
        {
            return line.getExecutionStrategy().execute(line.parseArgs(args));
        }
        catch (final CommandLine.ExecutionException ex)
        {
            throw (RuntimeException)ex.getCause();
        }
    }
}
