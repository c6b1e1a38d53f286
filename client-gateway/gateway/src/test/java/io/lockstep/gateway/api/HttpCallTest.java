package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiErrors;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

class HttpCallTest
{
    private final List<Integer> answers = new ArrayList<>();
    private final HttpCall call = new HttpCall(
        "GET", "/", new Params(), (httpStatus, contentType, body) -> answers.add(httpStatus));

    /** An unanswered request would hang until the client times out. */
    @Test
    void shouldAnswerWhateverGoesWrong()
    {
        call.run(() ->
        {
            throw new NoClassDefFoundError("a class that is loaded late");
        });
        assertEquals(List.of(500), answers);
    }

    @Test
    void shouldAnswerOnce()
    {
        call.run(() ->
        {
            call.replyText(200, "first");
            throw new IllegalStateException("second");
        });
        assertEquals(List.of(200), answers);
    }

    @Test
    void shouldAnswerWithTheApiErrorOfAStage()
    {
        final CompletableFuture<Void> reply = new CompletableFuture<>();
        call.handle((handled) -> reply.thenRun(() ->
        {
            throw ApiErrors.outcomeUnknown();
        }).thenRun(() -> handled.replyText(200, "skipped")));
        reply.complete(null);
        assertEquals(List.of(503), answers);
    }

    @Test
    void shouldAnswerAnUnexpectedErrorOfAStage()
    {
        call.handle((handled) -> CompletableFuture.failedFuture(new NoClassDefFoundError("in a stage")));
        assertEquals(List.of(500), answers);
    }

    /** The agent here replies before the hand-off returns, which is the worst case of the race. */
    @Test
    void shouldRunStagesOnTheAgentsThreadHoweverFastItReplies()
    {
        final List<String> threads = new ArrayList<>();
        final Router.Handler handler = (handled) ->
        {
            final CompletableFuture<Void> reply = new CompletableFuture<>();
            handled.handOff().execute(() -> CompletableFuture
                .runAsync(() -> reply.complete(null), (task) -> new Thread(task, "agent").start())
                .join());
            return reply.thenRun(() -> handled.replyJson("{}"));
        };
        call.handle((whole) -> whole.handlePart(0, handler)
            .thenRun(() -> threads.add(Thread.currentThread().getName())));
        assertEquals(List.of("agent"), threads);
    }

    /** The agent has admitted the command, and releases its slot only after it has taken it. */
    @Test
    void shouldHandOffEvenIfTheHandlerThrowsAfterwards()
    {
        final List<String> handOffs = new ArrayList<>();
        call.handle((handled) ->
        {
            handled.handOff().execute(() -> handOffs.add("command"));
            throw new IllegalStateException("after the submit");
        });
        assertEquals(List.of("command"), handOffs);
    }
}
