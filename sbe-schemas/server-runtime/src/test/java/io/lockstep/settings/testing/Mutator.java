package io.lockstep.settings.testing;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Derives inputs from valid samples by a few random edits. The same seed gives the same inputs. */
final class Mutator
{
    private static final int MAX_EDITS = 4;
    private static final byte[] BOUNDARY_BYTES = {0, 1, '\t', '\n', '\r', ' ', 0x7F, -128, -64, -19, -12, -1};

    private final SplittableRandom random;
    private final List<byte[]> samples;
    private final List<byte[]> tokens;
    private final int maxInputBytes;

    Mutator(final long seed, final List<byte[]> samples, final List<byte[]> tokens, final int maxInputBytes)
    {
        this.random = new SplittableRandom(seed);
        this.samples = samples;
        this.tokens = tokens;
        this.maxInputBytes = maxInputBytes;
    }

    byte[] next()
    {
        byte[] input = pick(samples);
        for (int edits = 1 + random.nextInt(MAX_EDITS); edits > 0; edits--)
        {
            input = edit(input);
        }
        return Arrays.copyOf(input, Math.min(input.length, maxInputBytes));
    }

    private byte[] edit(final byte[] input)
    {
        final int from = random.nextInt(input.length + 1);
        final int next = Math.min(from + 1, input.length);
        final int to = Math.min(from + 1 + random.nextInt(16), input.length);
        return switch (random.nextInt(10))
        {
            case 0 -> replace(input, from, next, (byte)random.nextInt(256));
            case 1 -> replace(input, from, next, BOUNDARY_BYTES[random.nextInt(BOUNDARY_BYTES.length)]);
            case 2 -> from == next ? input : replace(input, from, next, (byte)(input[from] ^ 1 << random.nextInt(8)));
            case 3 -> replace(input, from, to);
            case 4 -> Arrays.copyOf(input, from);
            case 5 -> replace(input, from, from, repeat(Arrays.copyOfRange(input, from, to)));
            case 6 -> replace(input, from, from, repeat(token()));
            case 7 -> replace(input, from, from, token());
            case 8 -> replace(input, from, to, token());
            default -> replace(input, from, input.length, tail(pick(samples)));
        };
    }

    /** Mostly a few copies, and now and then up to the largest input, where quadratic parsers show. */
    private byte[] repeat(final byte[] part)
    {
        final int maxCopies = 0 == random.nextInt(16) ? maxInputBytes / Math.max(1, part.length) : 3;
        final ByteArrayOutputStream copies = new ByteArrayOutputStream();
        for (int i = random.nextInt(maxCopies + 1); i >= 0; i--)
        {
            copies.writeBytes(part);
        }
        return copies.toByteArray();
    }

    private byte[] token()
    {
        return tokens.isEmpty() ? tail(pick(samples)) : pick(tokens);
    }

    private byte[] tail(final byte[] bytes)
    {
        return Arrays.copyOfRange(bytes, random.nextInt(bytes.length + 1), bytes.length);
    }

    private byte[] pick(final List<byte[]> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }

    private static byte[] replace(final byte[] input, final int from, final int to, final byte... part)
    {
        final byte[] result = Arrays.copyOf(input, input.length - (to - from) + part.length);
        System.arraycopy(part, 0, result, from, part.length);
        System.arraycopy(input, to, result, from + part.length, input.length - to);
        return result;
    }
}
