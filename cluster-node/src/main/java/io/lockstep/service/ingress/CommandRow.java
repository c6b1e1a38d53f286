package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.service.ingress.DeduplicationRule.Scope;
import io.lockstep.service.session.Role;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Declares one {@link CommandKind}. It is built once, and then only read.
 *
 * @param <M> the decoder of the command's message.
 */
final class CommandRow<M extends MessageDecoderFlyweight>
{
    final Supplier<M> decoder;
    int featureLevel;
    int roleBits;
    int accountIdOffset = CommandKind.NO_ACCOUNT;
    boolean isEnvelope;
    boolean takesOptions;
    DeduplicationRule deduplication;
    Consumer<CommandHandlers> handler;
    Consumer<CommandScript> sample;
    RejectCode sampleResult;

    private CommandRow(final Supplier<M> decoder)
    {
        this.decoder = decoder;
    }

    static <M extends MessageDecoderFlyweight> CommandRow<M> command(final Supplier<M> decoder, final Role... roles)
    {
        return new CommandRow<>(decoder).roles(roles);
    }

    /** A command of an ADMIN, which has no request time. */
    static <M extends MessageDecoderFlyweight> CommandRow<M> administration(final Supplier<M> decoder)
    {
        return command(decoder, Role.ADMIN).deduplicated(Scope.ADMINISTRATION);
    }

    /** A message that another command follows. {@link IngressAdapter} unwraps it. */
    static <M extends MessageDecoderFlyweight> CommandRow<M> envelope(final Supplier<M> decoder)
    {
        final CommandRow<M> row = command(decoder).deduplicated(Scope.NONE);
        row.isEnvelope = true;
        return row;
    }

    /** The lowest feature level that accepts the command; 0 by default. */
    CommandRow<M> level(final int level)
    {
        featureLevel = level;
        return this;
    }

    /** Any one of these roles may send it. */
    CommandRow<M> roles(final Role... roles)
    {
        roleBits = Arrays.stream(roles).mapToInt((role) -> role.bit).sum();
        return this;
    }

    /** The offset of the account for which the sender acts. */
    CommandRow<M> account(final int offset)
    {
        accountIdOffset = offset;
        return this;
    }

    CommandRow<M> takesOptions()
    {
        takesOptions = true;
        return this;
    }

    CommandRow<M> deduplicated(final Scope scope)
    {
        return deduplicated(scope, DeduplicationRule.ABSENT, DeduplicationRule.ABSENT);
    }

    CommandRow<M> deduplicated(final Scope scope, final int requestTimeOffset, final int requestIdOffset)
    {
        deduplication = new DeduplicationRule(scope, requestTimeOffset, requestIdOffset);
        return this;
    }

    /** A handler that decodes and replies itself. The core does not learn who sent the command. */
    CommandRow<M> handler(final Consumer<CommandHandlers> target)
    {
        handler = target;
        return this;
    }

    /** A handler that gets the wrapped message, and replies itself. The core knows who sent the command. */
    CommandRow<M> decoded(final BiConsumer<CommandHandlers, M> target)
    {
        return handler((in) -> target.accept(in, in.begin()));
    }

    /** As {@link #decoded}, and the reply is one CommandResult. */
    CommandRow<M> answered(final BiFunction<ExchangeStateMachine, M, CommandOutcome> target)
    {
        return decoded((in, message) -> in.answer(target.apply(in.core, message)));
    }

    /** A message for the warm-up, and the result that it must get. */
    CommandRow<M> sample(final RejectCode result, final Consumer<CommandScript> encoder)
    {
        sample = encoder;
        sampleResult = result;
        return this;
    }

    CommandRow<M> sample(final Consumer<CommandScript> encoder)
    {
        return sample(RejectCode.NONE, encoder);
    }

    /** A sample whose fields are all zero. */
    CommandRow<M> blankSample()
    {
        return sample((script) -> script.writeHeader(decoder.get()));
    }
}
