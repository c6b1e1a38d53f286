package io.lockstep.service.ingress;

import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchReader;
import io.lockstep.sbe.client.CommandBatchDecoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import org.agrona.DirectBuffer;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A command of a log entry, as a report shows it.
 *
 * @param text one line without secrets: its fields, and its bytes with their envelopes.
 * @param fingerprint by which it is barred; 0 if it cannot be.
 */
public record LoggedCommand(String text, long fingerprint)
{
    private static final Pattern SECRET_FIELD = Pattern.compile("(?i)sealed|secret|token");

    /** The commands of a client's message, which may be anything. A proof of sender is left out, and not checked. */
    public static List<LoggedCommand> of(final DirectBuffer buffer, final int offset, final int length)
    {
        final int proof = new ProofEnvelope().wrap(buffer, offset, length) ? ProofEnvelope.LENGTH : 0;
        if (BatchFormat.hasTemplate(CommandBatchDecoder.TEMPLATE_ID, buffer, offset + proof, length - proof))
        {
            final BatchReader batch = new BatchReader();
            if (batch.wrap(buffer, offset + proof, length - proof) && batch.count() > 0)
            {
                return IntStream.range(0, batch.count())
                    .mapToObj((i) -> single(batch.buffer(), batch.offset(i), batch.length(i))).toList();
            }
        }
        return List.of(single(buffer, offset + proof, length - proof));
    }

    private static LoggedCommand single(final DirectBuffer buffer, final int offset, final int length)
    {
        final CommandDecoder decoder = new CommandDecoder();
        boolean hasSecret = false;
        try
        {
            RejectCode code = decoder.wrap(buffer, offset, length);
            while (RejectCode.NONE == code && decoder.kind().isEnvelope())
            {
                hasSecret |= hasSecret(decoder.kind());
                code = decoder.kind().hasOrderFields() ?
                    new OptionsEnvelope().wrap(decoder, buffer, FeatureLevel.LATEST) : decoder.unwrap(buffer);
            }
            if (RejectCode.NONE != code)
            {
                return new LoggedCommand(code + " of " + length + " bytes", 0);
            }
        }
        catch (final RuntimeException ex)
        {
            // The decoder itself may be what has stopped the node.
            return new LoggedCommand("template " + decoder.templateId() + ", unreadable: " + ex, 0);
        }
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        final String content = hasSecret || hasSecret(decoder.kind()) ?
            "correlationId=" + decoder.correlationId() + ", and fields that are secret" :
            fields(decoder) + " bytes=" + HexFormat.of().formatHex(bytes);
        return new LoggedCommand(decoder.kind() + " " + content, BarHandler.fingerprint(decoder));
    }

    private static boolean hasSecret(final CommandKind kind)
    {
        return Stream.of(kind.row.decoder.get().getClass().getMethods())
            .anyMatch((accessor) -> SECRET_FIELD.matcher(accessor.getName()).find());
    }

    private static String fields(final CommandDecoder decoder)
    {
        try
        {
            final String text = decoder.read(decoder.kind().row.decoder.get()).toString();
            return text.substring(text.indexOf("):") + 2).replaceAll("[^ -~]", "?");
        }
        catch (final RuntimeException ex)
        {
            return "with an invalid field";
        }
    }
}
