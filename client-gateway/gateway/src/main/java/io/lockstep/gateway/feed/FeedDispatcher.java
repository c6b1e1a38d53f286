package io.lockstep.gateway.feed;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.RawRequest;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.http.RequestDispatcher;
import io.lockstep.gateway.http.SlowClientTracker;

import java.net.InetAddress;
import java.util.Map;
import java.util.function.BiConsumer;

/** Serves a fixed set of GET paths, without rate limits. Thread-safe. */
final class FeedDispatcher implements RequestDispatcher
{
    static final String TEXT = "text/plain; charset=utf-8";

    private final Map<String, BiConsumer<RawRequest, ReplySink>> handlers;
    private final String paths;
    private final SlowClientTracker unsentAnswers = new SlowClientTracker(SlowClientTracker.MAX_BYTES);

    /** @param paths names the valid paths in the response to any other. */
    FeedDispatcher(final Map<String, BiConsumer<RawRequest, ReplySink>> handlers, final String paths)
    {
        this.handlers = handlers;
        this.paths = paths;
    }

    @Override
    public void dispatch(final RawRequest request, final ReplySink sink)
    {
        final BiConsumer<RawRequest, ReplySink> handler = handlers.get(request.path());
        if (null == handler)
        {
            sink.send(404, TEXT, "unknown path; this port serves " + paths + "\n");
        }
        else if ("GET".equals(request.method()) || "HEAD".equals(request.method()))
        {
            handler.accept(request, sink);
        }
        else
        {
            sink.send(405, TEXT, "the method must be GET\n");
        }
    }

    @Override
    public void reject(final ApiException error, final InetAddress address, final ReplySink sink)
    {
        sink.send(error.httpStatus(), TEXT, error.detail() + "\n");
    }

    @Override
    public void charge(final InetAddress address, final int weight)
    {
    }

    @Override
    public String allowedMethods(final String path)
    {
        return "GET, HEAD";
    }

    @Override
    public SlowClientTracker unsentAnswers()
    {
        return unsentAnswers;
    }
}
