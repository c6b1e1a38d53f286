package io.lockstep.deploy.soak;

import io.lockstep.deploy.process.CommandFailure;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

class UsageMeterTest
{
    @Test
    void shouldThrowTheFailureOfACommandUnwrapped()
    {
        final CommandFailure failure = new CommandFailure("node 0 was elected again");

        assertSame(failure, assertThrows(CommandFailure.class, () -> new UsageMeter(List::of).measure(() ->
        {
            throw failure;
        })));
    }
}
