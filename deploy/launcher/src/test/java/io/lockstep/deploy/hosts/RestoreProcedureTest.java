package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.RestoreProcedure.Goal;
import io.lockstep.deploy.process.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RestoreProcedureTest
{
    private static final Set<Role> ALL = EnumSet.allOf(Role.class);

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void shouldResumeAfterAFailureAtEachOperation(final boolean isRecorder, final boolean hasTakenEffect)
    {
        final Machine whole = new Machine(isRecorder);
        whole.run(Goal.DONE);

        for (int failing = 0; failing < whole.operations.size(); failing++)
        {
            final String what = "after a failure at " + whole.operations.get(failing);
            final Machine machine = new Machine(isRecorder);
            machine.failing = failing;
            machine.hasFailureTakenEffect = hasTakenEffect;
            assertThrows(CommandFailure.class, () -> machine.run(Goal.DONE), what);

            assertEquals(0, machine.run(Goal.DONE), what);
            assertEquals(ALL, machine.running, what);
            assertEquals(Set.of(), machine.stale, what);

            machine.operations.clear();
            machine.run(Goal.DONE);
            assertTrue(machine.operations.stream().allMatch((it) -> it.matches("start.*|await.*|correct")), what);
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldServeNoClientDuringAReview(final boolean isRecorder)
    {
        final Machine machine = new Machine(isRecorder);

        assertEquals(RestoreProcedure.OPEN, machine.run(Goal.RECORDED));
        assertEquals(Set.of(Role.NODE, Role.STANDBY), machine.running);
        assertFalse(machine.isCorrected);

        assertEquals(0, machine.run(Goal.DONE));
        assertEquals(ALL, machine.running);
    }

    @Test
    void shouldLeaveAFurtherBridgeStoppedWithoutWaitingForTheOpening()
    {
        final Machine machine = new Machine(false);

        assertEquals(0, machine.run(Goal.SERVING));

        assertEquals(EnumSet.complementOf(EnumSet.of(Role.BRIDGE)), machine.running);
        assertFalse(machine.isOpen);
    }

    /** It has every role, and asserts the procedure's invariants at each operation. */
    private static final class Machine implements RestoreSupervisor
    {
        private final List<String> operations = new ArrayList<>();
        private final Set<Role> running = EnumSet.copyOf(ALL);
        private final Set<Role> due = EnumSet.copyOf(ALL);
        /** The roles whose data is of the lost history. A feed discards its own. */
        private final Set<Role> stale = EnumSet.complementOf(EnumSet.of(Role.FEED));
        private final boolean isRecorder;
        private int failing = -1;
        private boolean hasFailureTakenEffect;
        private boolean isJournalComplete;
        private boolean isCorrected;
        private boolean isOpen;

        Machine(final boolean isRecorder)
        {
            this.isRecorder = isRecorder;
        }

        int run(final Goal goal)
        {
            return new RestoreProcedure(this, goal).run();
        }

        private void perform(final String name, final boolean isAllowed, final Runnable effect)
        {
            assertTrue(isAllowed, name + " after " + operations);
            final boolean fails = operations.size() == failing;
            operations.add(name);
            if (!fails || hasFailureTakenEffect)
            {
                effect.run();
            }
            if (fails)
            {
                failing = -1;
                throw new CommandFailure(name);
            }
        }

        @Override
        public boolean isDue(final Role role)
        {
            return due.contains(role);
        }

        @Override
        public boolean isRecorder()
        {
            return isRecorder;
        }

        @Override
        public void await(final Milestone milestone)
        {
            perform("await " + milestone, true, () ->
            {
                isCorrected |= !isRecorder && Milestone.CORRECTED == milestone;
                isOpen |= Milestone.OPEN == milestone;
            });
        }

        @Override
        public void stop(final Role role)
        {
            perform("stop " + role, isDue(role), () -> running.remove(role));
        }

        @Override
        public void completeJournal()
        {
            perform("complete the journal", !running.contains(Role.GATEWAY) || !isDue(Role.GATEWAY),
                () -> isJournalComplete |= running.containsAll(Set.of(Role.NODE, Role.BRIDGE)));
        }

        @Override
        public void installNodes()
        {
            perform("install", Set.of(Role.STANDBY).containsAll(running), () -> stale.remove(Role.NODE));
        }

        @Override
        public void setAside(final Role role)
        {
            perform("set aside " + role, !running.contains(role), () -> stale.remove(role));
        }

        @Override
        public void recordLoss()
        {
            perform("record",
                isJournalComplete && running.contains(Role.NODE) && !stale.contains(Role.NODE) &&
                !running.contains(Role.BRIDGE), () -> stale.remove(Role.BRIDGE));
        }

        @Override
        public int correct()
        {
            perform("correct", isRecorder && !stale.contains(Role.BRIDGE), () -> isCorrected = true);
            return 0;
        }

        @Override
        public void onRestored(final Role role)
        {
            perform("note " + role, !stale.contains(role), () -> due.remove(role));
        }

        @Override
        public void start(final Role role)
        {
            final boolean mayServe = isCorrected && (Role.BRIDGE != role || isRecorder || isOpen);
            perform("start " + role, !isDue(role) && (Role.NODE == role || Role.STANDBY == role || mayServe),
                () -> running.add(role));
        }
    }
}
