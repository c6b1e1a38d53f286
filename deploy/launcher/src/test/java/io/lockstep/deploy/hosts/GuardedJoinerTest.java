package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.GuardedJoiner.Mode;
import io.lockstep.deploy.process.CommandFailure;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.lockstep.deploy.hosts.TestClusters.full;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The host is n0. */
class GuardedJoinerTest
{
    private static final String RESTART = "restart lockstep-node.service";
    private static final String MOVE = "move-leader";

    @TempDir
    private Path dir;
    private FakeHost host;
    private String leader = "n1";
    private String down = "";

    @BeforeEach
    void createHost()
    {
        host = new FakeHost(dir.resolve("root"), "192.0.2.10");
        host.onAction = (action) -> leader = MOVE.equals(action) ? "n1" : leader;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        // leader | not ready | mode | actions
        "n1 | ''       | GUARDED | " + RESTART,
        "n0 | ''       | GUARDED | " + MOVE + "," + RESTART,
        "n1 | n0       | GUARDED | " + RESTART,
        "'' | n0 n1 n2 | GUARDED | " + RESTART,
        "'' | n0 n1    | GUARDED | " + RESTART,
        "n1 | n2       | FORCED  | " + RESTART,
        "n1 | n2       | HELD    | ''"})
    void shouldRestartANodeThatTheQuorumDoesNotNeed(
        final String leader, final String down, final Mode mode, final String actions)
    {
        host.join(bundle(full()));
        this.leader = leader;
        this.down = down;

        joiner(changed()).join(mode);

        assertEquals(actions, String.join(",", host.actions));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "n1 | n2    | the node on n2 (down)",
        "n0 | n1    | the node on n1 (down)",
        "'' | n1 n2 | the node on n1 (down), the node on n2 (down)",
        "'' | ''    | a leader that a majority follows"})
    void shouldChangeNothingIfTheRestartWouldEndTheQuorum(final String leader, final String down, final String lack)
    {
        host.join(bundle(full()));
        this.leader = leader;
        this.down = down;
        final GuardedJoiner joiner = joiner(changed());

        for (final Runnable step : List.<Runnable>of(
            () -> joiner.prepareForPackage(Release.UNKNOWN, Mode.GUARDED), () -> joiner.join(Mode.GUARDED)))
        {
            final String message = assertThrows(CommandFailure.class, step::run).getMessage();
            assertTrue(message.contains("lacks " + lack + ". Repair"), message);
        }

        assertEquals(List.of(), host.actions);
        assertFalse(HostFiles.read(host.at(Role.NODE.settingsFile())).contains("scrub"));
    }

    @Test
    void shouldStartTheFirstNodeAloneAndSayThatItIsNotReady()
    {
        leader = "";
        down = "n0 n1 n2";

        assertEquals("the node on n0 (down)", joiner(bundle(full())).join(Mode.GUARDED));
    }

    @Test
    void shouldReloadTheFirewallOfTheLeaderWhileAPeerIsDown()
    {
        host.join(bundle(full()));
        leader = "n0";
        down = "n2";

        joiner(bundle(full().admit(Audience.CONSUMER, List.of("198.51.100.9")))).join(Mode.GUARDED);

        assertEquals(List.of("reload lockstep-firewall.service"), host.actions);
    }

    @Test
    void shouldNotWaitForAPeerAtANewAddress()
    {
        host.join(bundle(full()));
        leader = "n0";
        down = "n3";

        joiner(bundle(full().hosts(Role.NODE, List.of("n0", "n1", "n3=192.0.2.13")))).join(Mode.GUARDED);

        assertEquals(List.of("reload lockstep-firewall.service", RESTART), host.actions);
    }

    @Test
    void shouldKeepALeaderThatCannotHandOver()
    {
        host.join(bundle(full()));
        leader = "n0";
        host.onAction = (action) -> {};

        assertThrows(CommandFailure.class, () -> joiner(changed()).join(Mode.GUARDED));

        assertEquals(List.of(MOVE, MOVE, MOVE), host.actions);
    }

    @Test
    void shouldFailIfTheNodeIsNotReadyAgain()
    {
        host.join(bundle(full()));
        host.onAction = (action) -> down = "n0";

        final String message =
            assertThrows(CommandFailure.class, () -> joiner(changed()).join(Mode.GUARDED)).getMessage();

        assertTrue(message.startsWith("not ready after the restart: the node on n0"), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "8  | 0.7.0 | GUARDED | ''",
        "9  | 0.8.0 | GUARDED | ''",
        "9  | 0.7.0 | GUARDED | knows feature levels up to 8, but the exchange is at level 9",
        "9  | 0.7.0 | FORCED  | knows feature levels up to 8, but the exchange is at level 9",
        "-1 | 0.7.0 | GUARDED | add --force",
        "-1 | 0.7.0 | FORCED  | ''"})
    void shouldTakeAnEarlierPackageOnlyUntilTheLevelIsRaised(
        final long level, final String version, final Mode mode, final String objection)
    {
        final Bundle bundle = bundle(full());
        host.join(bundle);
        final ClusterHealth health = new ClusterHealth(List.of(), "n1", level, true, true);
        final GuardedJoiner joiner =
            new GuardedJoiner(host, bundle, new ClusterWatcher(() -> health, (line) -> {}, 0), (line) -> {});
        final Executable step = () -> joiner.prepareForPackage(new Release(version), mode);

        if (objection.isEmpty())
        {
            assertDoesNotThrow(step);
        }
        else
        {
            final String message = assertThrows(CommandFailure.class, step).getMessage();
            assertTrue(message.contains(objection), message);
        }
    }

    private Bundle changed()
    {
        return bundle(full().set("node.scrub.mb.per.second=1"));
    }

    private Bundle bundle(final DescriptionBuilder options)
    {
        return TestClusters.bundle(dir.resolve("exchange"), options, "n0");
    }

    private GuardedJoiner joiner(final Bundle bundle)
    {
        host.actions.clear();
        return new GuardedJoiner(host, bundle,
            new ClusterWatcher(() -> TestClusters.health(bundle.cluster(), leader, down), (line) -> {}, 0),
            (line) -> {});
    }
}
