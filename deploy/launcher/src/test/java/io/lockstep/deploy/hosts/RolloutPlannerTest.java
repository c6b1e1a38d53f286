package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.HostState.Stage;
import io.lockstep.deploy.hosts.RolloutPlanner.Plan;
import io.lockstep.deploy.process.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.lockstep.deploy.hosts.TestClusters.full;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A row gives the stages of n0 n1 n2, g1 g2, b, f and s by their initials. */
class RolloutPlannerTest
{
    private static final ClusterDescription NONE = new ClusterDescription(Map.of());
    private static final ClusterDescription CLUSTER = full().build("1", NONE);
    private static final String ALL = "n0 n1 n2 g1 g2 b f s";

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        // scenario | stages | leader | not ready | first / in turn / last
        "nothing to do          | CCC CC CCC | n0 | ''    | //",
        "an upgrade             | OOO OO OOO | n0 | ''    | /n1 n2 n0 b g1 g2 f s/",
        "an upgrade             | OOO OO OOO | n1 | ''    | /n0 n2 n1 b g1 g2 f s/",
        "an upgrade             | OOO OO OOO | n2 | ''    | /n0 n1 n2 b g1 g2 f s/",
        "a rollback             | OOO OO OOO | n0 | ''    | /s f g1 g2 b n1 n2 n0/",
        "a repetition           | OCU OO OOO | n0 | ''    | /n2 n0 b g1 g2 f s/",
        "a certificate          | CCC OO CCC | n0 | ''    | /g1 g2/",
        "one gateway is down    | CCC OO CCC | n0 | g2    | /g2 g1/",
        "a failed node's repair | OUO OO OOO | n0 | n1    | n1/n2 n0 b g1 g2 f s/",
        "a new gateway          | OOO ON OOO | n2 | g2    | /n0 n1 n2 b g1 f s/g2",
        "a new disk             | CNC CC CCC | n0 | n1    | n1//",
        "a first install        | NNN NN NNN | '' | " + ALL + " | n0 n1 n2//b g1 g2 f s",
        "one began by hand      | ONN NN NNN | '' | " + ALL + " | n0 n1 n2//b g1 g2 f s",
        "one is held            | ONN NN NNN | '' | " + ALL + " | n0 n1 n2//b g1 g2 f s",
        "an interrupted install | NNN NN NNN | n0 | n2 g1 g2 b f s | n2/n1 n0/b g1 g2 f s",
        "a new address of n1    | ONO OO OOO | n0 | n1    | n1/b g1 g2 f s n2 n0/",
        "a new address of n1    | OCC CC CCC | n2 | n1    | /n0/"})
    void shouldOrderTheHosts(
        final String scenario, final String stages, final String leader, final String down, final String order)
    {
        final Plan plan = plan(scenario, stages, leader, down);

        final List<HostState> left = new ArrayList<>(plan.inTurn());
        final List<HostState> inTurn = new ArrayList<>();
        while (!left.isEmpty())
        {
            inTurn.add(RolloutPlanner.next(left, CLUSTER, leader));
            left.removeAll(inTurn);
        }
        assertEquals(order, names(plan.first()) + "/" + names(inTurn) + "/" + names(plan.last()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "a node is down         | OOO OO OOO | n0 | n1       | Not ready: the node on n1 (down).",
        "only gateways change   | CCC OO CCC | n0 | n2       | Not ready: the node on n2 (down).",
        "nothing changes        | CCC CC CCC | n0 | n2       | Not ready: the node on n2 (down).",
        "no status page answers | OOO OO OOO | '' | " + ALL + " | check that --operator admits",
        "silence and a new disk | ONO OO OOO | '' | " + ALL + " | check that --operator admits",
        "a second node is down  | OUO OO OOO | '' | n1 n2    | Not ready: the node on n2 (down).",
        "beside a new disk      | ONO OO OOO | '' | n1 n2    | Not ready: the node on n2 (down).",
        "a new address of n1    | ONO OO OOO | '' | n1 n2    | Not ready: the node on n2 (down).",
        "no more tunnel         | OOO OO OOO | n0 | ''       | Stop the exchange"})
    void shouldRefuse(
        final String scenario, final String stages, final String leader, final String down, final String reason)
    {
        final String message =
            assertThrows(CommandFailure.class, () -> plan(scenario, stages, leader, down)).getMessage();

        assertTrue(message.contains(reason), message);
    }

    private static Plan plan(final String scenario, final String stages, final String leader, final String down)
    {
        final ClusterDescription before = switch (scenario)
        {
            case "a new address of n1" -> full().hosts(Role.NODE, List.of("n0", "x=192.0.2.99", "n2")).build("1", NONE);
            case "no more tunnel" -> full().wireGuard(true).build("1", NONE);
            default -> CLUSTER;
        };
        final List<HostState> states = new ArrayList<>();
        for (final char initial : stages.replace(" ", "").toCharArray())
        {
            final Stage stage = Stage.values()["NUOC".indexOf(initial)];
            final ClusterDescription installed = Map.of(Stage.NEW, NONE, Stage.CURRENT, CLUSTER)
                .getOrDefault(stage, before);
            states.add(new HostState(CLUSTER.hosts().get(states.size()), stage, installed, List.of(),
                !"one is held".equals(scenario), true, "a rollback".equals(scenario), ""));
        }
        final ClusterHealth health = TestClusters.health(CLUSTER, leader, down);
        final List<ClusterHealth.Fault> faults = health.faults().stream().map((it) -> new ClusterHealth.Fault(
            it.host(), it.role(), it.reason(), "one began by hand".equals(scenario) && "n0".equals(it.host())))
            .toList();
        return new RolloutPlanner(
            CLUSTER, states, new ClusterHealth(faults, leader, health.featureLevel(), health.hasGenesis(), true))
            .plan();
    }

    private static String names(final List<HostState> states)
    {
        return states.stream().map(HostState::host).collect(Collectors.joining(" "));
    }
}
