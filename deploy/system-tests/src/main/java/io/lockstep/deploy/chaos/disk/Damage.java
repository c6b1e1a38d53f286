package io.lockstep.deploy.chaos.disk;

import java.util.List;
import java.util.stream.Stream;

/** One entry of the fault model: a kind of file, and what goes wrong with it. */
public record Damage(FileKind file, DamageKind kind)
{
    /** The fault model. The harness draws from this list, and a test checks the manual's table against it. */
    public static final List<Damage> ALL = Stream.of(FileKind.values())
        .flatMap((file) -> file.damageKinds().stream().map((kind) -> new Damage(file, kind))).toList();

    @Override
    public String toString()
    {
        return file.words().replace("`", "") + ": " + kind.words();
    }
}
