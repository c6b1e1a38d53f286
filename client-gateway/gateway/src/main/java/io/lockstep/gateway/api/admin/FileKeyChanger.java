package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Changes the keys in this gateway's key file, as long as the cluster is below feature level 7. */
final class FileKeyChanger implements KeyChanger
{
    private static final String STEP = "ChangeKey";

    private final KeyChangeDeduplicator changes = new KeyChangeDeduplicator();
    private final ApiKeyFile file;
    private final Executor executor;

    /** A change of the key file. It blocks, and returns the API key. */
    private interface Write
    {
        String run() throws IOException;
    }

    /** @param executor has one thread, so that two copies of a request cannot both pass the duplicate check. */
    FileKeyChanger(final ApiKeyFile file, final Executor executor)
    {
        this.file = file;
        this.executor = executor;
    }

    /** The API key that an earlier copy of the request has changed in the file, or null. */
    String changedBy(final HttpCall call)
    {
        return changes.find(call.requestKey(STEP));
    }

    @Override
    public CompletableFuture<Changed> create(final HttpCall call, final Function<String, ApiKey> maker)
    {
        return write(call, () -> file.add(maker.apply(ApiKey.randomText())));
    }

    @Override
    public CompletableFuture<Changed> change(
        final HttpCall call, final String apiKey, final boolean isRotation, final UnaryOperator<ApiKey> change)
    {
        return write(call, () ->
        {
            requireThere(file.change(apiKey, change));
            return apiKey;
        });
    }

    @Override
    public CompletableFuture<Changed> revoke(final HttpCall call, final String apiKey, final KeyDigest digest)
    {
        return write(call, () ->
        {
            final ApiKey key = file.find(digest);
            requireThere(null != key && file.revoke(key.key()));
            return apiKey;
        });
    }

    private CompletableFuture<Changed> write(final HttpCall call, final Write write)
    {
        try
        {
            return CompletableFuture.supplyAsync(() -> writeOnce(call, write), executor);
        }
        catch (final RejectedExecutionException ex)
        {
            throw ApiErrors.busy("too many keys are being written");
        }
    }

    private Changed writeOnce(final HttpCall call, final Write write)
    {
        final String earlier = changedBy(call);
        if (null != earlier)
        {
            return new Changed(earlier, true);
        }
        try
        {
            final String apiKey = write.run();
            changes.add(call.requestKey(STEP), apiKey);
            return new Changed(apiKey, false);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("api keys file cannot be written", ex);
        }
    }

    private static void requireThere(final boolean isThere)
    {
        if (!isThere)
        {
            throw ApiErrors.invalid("apiKey", "this gateway has no such key");
        }
    }
}
