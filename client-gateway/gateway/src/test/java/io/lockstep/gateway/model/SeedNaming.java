package io.lockstep.gateway.model;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Prefixes each failure message with the test's display name, which has the seed and which Surefire omits. */
final class SeedNaming implements TestExecutionExceptionHandler
{
    @Override
    public void handleTestExecutionException(final ExtensionContext context, final Throwable failure)
    {
        final AssertionError named = new AssertionError(context.getDisplayName() + ": " + failure, failure.getCause());
        named.setStackTrace(failure.getStackTrace());
        throw named;
    }
}
