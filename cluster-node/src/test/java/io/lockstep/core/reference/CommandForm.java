package io.lockstep.core.reference;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.service.CommandWire;

import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;

/**
 * How one {@link Command.Kind} is printed, parsed, encoded and applied. It is built once, and then only read.
 *
 * @param <C> the class of the command's fields.
 */
final class CommandForm<C>
{
    private final Class<C> type;
    private String word;
    private Function<String[], C> parser;
    private Function<C, String> printer = String::valueOf;
    private ToIntBiFunction<CommandWire, C> encoder;
    private BiFunction<ExchangeStateMachine, C, CommandOutcome> inCore;
    private BiFunction<CoreTarget, C, String> inCoreAsText;
    private BiFunction<ReferenceExchange, C, Answer> inModel;

    private CommandForm(final Class<C> type)
    {
        this.type = type;
    }

    static <C> CommandForm<C> form(final Class<C> type)
    {
        return new CommandForm<>(type);
    }

    /** A step that only lets time pass. */
    static CommandForm<Object> pause(final String text)
    {
        return form(Object.class).print((none) -> text).encode((wire, none) -> 0)
            .coreText((core, none) -> Answer.done().text()).model((model, none) -> Answer.done());
    }

    /** The whole text of a command without fields. */
    CommandForm<C> word(final String text)
    {
        return parse(text, (words) -> null).print((none) -> text);
    }

    CommandForm<C> parse(final String firstWord, final Function<String[], C> function)
    {
        word = firstWord;
        parser = function;
        return this;
    }

    CommandForm<C> print(final Function<C, String> function)
    {
        printer = function;
        return this;
    }

    CommandForm<C> encode(final ToIntBiFunction<CommandWire, C> function)
    {
        encoder = function;
        return this;
    }

    CommandForm<C> core(final BiFunction<ExchangeStateMachine, C, CommandOutcome> function)
    {
        inCore = function;
        return coreText((target, content) -> CoreTarget.text(function.apply(target.machine, content)));
    }

    /** In place of {@link #core}, for an outcome with a text of its own. */
    CommandForm<C> coreText(final BiFunction<CoreTarget, C, String> function)
    {
        inCoreAsText = function;
        return this;
    }

    CommandForm<C> model(final BiFunction<ReferenceExchange, C, Answer> function)
    {
        inModel = function;
        return this;
    }

    /** The first word of its line in a scenario table, or null. */
    String word()
    {
        return word;
    }

    String text(final Object content)
    {
        return printer.apply(type.cast(content));
    }

    CommandOutcome apply(final String[] words, final ExchangeStateMachine core)
    {
        return inCore.apply(core, parser.apply(words));
    }

    int sendTo(final CommandWire wire, final Object content)
    {
        return encoder.applyAsInt(wire, type.cast(content));
    }

    String sendTo(final CoreTarget core, final Object content)
    {
        return inCoreAsText.apply(core, type.cast(content));
    }

    Answer sendTo(final ReferenceExchange model, final Object content)
    {
        return inModel.apply(model, type.cast(content));
    }
}
