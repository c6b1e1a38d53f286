package io.lockstep.deploy.checker;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.common.SelfTradePrevention;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * The client of one account. It has a skewed clock, sends copies and retries of its requests, and records every
 * response. Single-threaded.
 */
final class AccountClient
{
    /**
     * Clock skews that the gateway still accepts: less than a second ahead, or behind by less than the receive window.
     */
    static final List<Long> CLOCK_ERRORS_MS = List.of(0L, 900L, -20_000L);

    private static final int MAX_TRIES = 4;
    private static final int LATE_COPIES = 3;
    private static final long BACK_OFF_MS = 100;
    private static final long OUTSIDE_WINDOW_MS = 90_000;

    private final long accountId;
    private final boolean hasBinanceRule;
    private final Map<Protocol, Transport> transports;
    private final Transport otherGateway;
    private final ClientHistory history;
    private final Random random;
    private final Deque<Request> toCopyLater = new ArrayDeque<>();
    private Protocol preferredProtocol = Protocol.HTTP;
    private long lastTimestampMs;
    private long lastId;

    /**
     * @param transports lead to the account's {@link #homeGateway}.
     * @param otherGateway sends HTTP requests to the other gateway.
     */
    AccountClient(
        final long accountId, final boolean hasBinanceRule, final Map<Protocol, Transport> transports,
        final Transport otherGateway, final ClientHistory history, final Random random)
    {
        this.accountId = accountId;
        this.hasBinanceRule = hasBinanceRule;
        this.transports = transports;
        this.otherGateway = otherGateway;
        this.history = history;
        this.random = random;
    }

    /** 1 or 2. Each gateway gets accounts of both client order id rules, with and without streams. */
    static int homeGateway(final long accountId)
    {
        return 1 + (int)(accountId / 4 % 2);
    }

    static long clockErrorMs(final long accountId)
    {
        return CLOCK_ERRORS_MS.get((int)(accountId % CLOCK_ERRORS_MS.size()));
    }

    static SelfTradePrevention selfTradePrevention(final long accountId)
    {
        return switch ((int)(accountId % 7))
        {
            case 0 -> SelfTradePrevention.EXPIRE_TAKER;
            case 1 -> SelfTradePrevention.EXPIRE_MAKER;
            default -> SelfTradePrevention.NONE;
        };
    }

    long accountId()
    {
        return accountId;
    }

    boolean hasBinanceRule()
    {
        return hasBinanceRule;
    }

    String newId()
    {
        return OrderTerms.ID_PREFIX + ++lastId;
    }

    String reuse(final String id)
    {
        history.tally().add(RunCounters.Note.REUSED_IDS, 1);
        return id;
    }

    /** Uses this protocol from now on for every kind of request that it supports. */
    void prefer(final Protocol protocol)
    {
        preferredProtocol = protocol;
    }

    boolean speaks(final Protocol protocol)
    {
        return transports.containsKey(protocol);
    }

    Protocol preferredProtocol()
    {
        return preferredProtocol;
    }

    Request request(final RequestKind kind, final Request.Target target, final Action... actions)
    {
        final List<Protocol> protocols = kind.protocols();
        final Protocol protocol =
            protocols.contains(preferredProtocol) ? preferredProtocol :
            protocols.get(random.nextInt(Math.min(2, protocols.size())));
        // Keep timestamps unique, or two different requests could have identical bytes.
        lastTimestampMs = Math.max(lastTimestampMs + 1, System.currentTimeMillis() + clockErrorMs(accountId));
        final boolean isOrder = protocol.isGateway() && actions[0] instanceof Action.InMarket;
        return new Request(
            history.nextRequestId(), protocol, kind, hasBinanceRule && isOrder, lastTimestampMs, List.of(actions),
            target);
    }

    /** Sends the request once, asynchronously. */
    CompletableFuture<ActionResult> send(final Request request)
    {
        return send(request, null);
    }

    /** As behind a load balancer, a copy may reach the other gateway, and a gateway that is down is skipped. */
    private CompletableFuture<ActionResult> send(final Request request, final RunCounters.Note note)
    {
        if (Protocol.HTTP != request.protocol())
        {
            return send(request, note, true);
        }
        final boolean isAtHome = RunCounters.Note.COPIES != note || 0 == request.id() % 2;
        return send(request, note, isAtHome).thenCompose((verdict) ->
            ActionResult.Outcome.NOT_SENT == verdict.outcome() ?
                send(request, note, !isAtHome) : CompletableFuture.completedFuture(verdict));
    }

    private CompletableFuture<ActionResult> send(
        final Request request, final RunCounters.Note note, final boolean isAtHome)
    {
        final int home = homeGateway(accountId);
        final int gateway = !request.protocol().isGateway() ? 0 : isAtHome ? home : 3 - home;
        final CompletableFuture<ActionResult> answer = new CompletableFuture<>();
        final long sentNs = System.nanoTime();
        (isAtHome ? transports.get(request.protocol()) : otherGateway).send(request, (verdicts, text) ->
        {
            final ActionResult verdict = verdicts.getLast();
            if (ActionResult.Outcome.NOT_SENT != verdict.outcome())
            {
                history.add(new Attempt(request, sentNs, System.nanoTime(), verdicts, gateway), text);
                if (!answer.isDone())
                {
                    history.tally().onAnswer(request, verdict);
                    Optional.ofNullable(note).ifPresent((each) -> history.tally().add(each, 1));
                }
            }
            answer.complete(verdict);
        });
        return answer;
    }

    /** Returns null on timeout. */
    static ActionResult poll(final CompletableFuture<ActionResult> answer, final long timeoutMs)
    {
        try
        {
            return answer.get(timeoutMs, TimeUnit.MILLISECONDS);
        }
        catch (final TimeoutException ex)
        {
            return null;
        }
        catch (final InterruptedException | ExecutionException ex)
        {
            throw new CommandFailure("a client was stopped: " + ex, ex);
        }
    }

    ActionResult await(final CompletableFuture<ActionResult> answer)
    {
        final ActionResult verdict = poll(answer, 2L * Transport.TIMEOUT_MS);
        if (null == verdict)
        {
            throw new CommandFailure("a request of account " + accountId + " is never answered");
        }
        if (!verdict.isDecided())
        {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(BACK_OFF_MS));
        }
        return verdict;
    }

    /**
     * Resends the same bytes. For SBE requests whose request time is set by {@code ExchangeClient}, an exact copy is
     * impossible, so this sends a retry instead.
     */
    CompletableFuture<ActionResult> copy(final Request request)
    {
        return Protocol.SBE != request.protocol() || SbeRequestMapper.canCopy(request.kind()) ?
            send(request, RunCounters.Note.COPIES) : retry(request);
    }

    /** Sends the same actions with a new timestamp. */
    CompletableFuture<ActionResult> retry(final Request request)
    {
        return send(request(request.kind(), request.target(), request.actions().toArray(Action[]::new)),
            RunCounters.Note.RETRIES);
    }

    /** Sends a request like a careless client: sometimes twice, and again while the outcome is undecided. */
    ActionResult ask(final Request request)
    {
        final int dice = request.kind().isRead() ? -1 : random.nextInt(100);
        final CompletableFuture<ActionResult> first = send(request);
        if (0 <= dice && dice < 6)
        {
            await(copy(request));
        }
        ActionResult verdict = await(first);
        // Abandon a request that could not be sent, so that the client moves on to a working protocol.
        for (int i = 1;
            i < MAX_TRIES && !verdict.isDecided() && ActionResult.Outcome.NOT_SENT != verdict.outcome();
            i++)
        {
            verdict = await(random.nextBoolean() ? copy(request) : retry(request));
        }
        if (6 <= dice && dice < 11)
        {
            await(copy(request));
        }
        else if (11 <= dice && dice < 15)
        {
            await(retry(request));
        }
        else if (15 <= dice && dice < 20)
        {
            toCopyLater.add(request);
        }
        return verdict;
    }

    /** Retries until the request succeeds. The action must be idempotent. */
    void insist(final RequestKind kind, final Action action)
    {
        Await.require(Await.TIMEOUT_MS, () -> await(send(request(kind, Request.Target.NONE, action))).isSuccess(),
            () -> action + " does not succeed");
    }

    /** Sends a request whose timestamp is too far ahead for both the gateway and the cluster. */
    void askOutsideWindow(final Request request)
    {
        await(send(new Request(request.id(), request.protocol(), request.kind(), request.hasBinanceRule(),
            request.timestampMs() + OUTSIDE_WINDOW_MS, request.actions(), request.target())));
    }

    /** Sends delayed copies of old requests. */
    void sendLateCopies()
    {
        while (toCopyLater.size() > LATE_COPIES)
        {
            await(copy(toCopyLater.remove()));
        }
    }
}
