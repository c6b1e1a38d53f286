package io.lockstep.core.reference;

import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ListenKeyAction;

import java.util.List;

/** Generates the commands of API keys and listen keys. */
final class KeyGenerator
{
    /** Few keys are in use at a time, so that the senders meet their own keys, in every state. */
    private static final int RECENT = 5;

    private final Workload workload;
    private final Chance chance;
    private final ModelKeys keys;
    private int issued;

    KeyGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
        this.keys = workload.exchange.keys;
    }

    /** The name of a recent key, or of the next. The first names are also those of principals. */
    String name()
    {
        return Integer.toString(number());
    }

    private int number()
    {
        return Math.max(1, issued + 1 - chance.below(RECENT));
    }

    /** Neither half of a digest is unique by itself. */
    private static ModelKey.Digest digest(final int number)
    {
        return new ModelKey.Digest(number / 2, -(number % 2));
    }

    Command next(final Sender sender)
    {
        final int kind = chance.below(100);
        if (kind < 20)
        {
            return put(chance.of(ApiKeyAction.CREATE, ApiKeyAction.IMPORT, ApiKeyAction.RESTORE), ++issued, sender);
        }
        if (kind < 60)
        {
            return put(chance.oneIn(3) ? ApiKeyAction.ROTATE : chance.orNull(ApiKeyAction.values()), number(), sender);
        }
        return kind < 68 ? workload.command(Command.Kind.REVOKE_KEY, digest(number())) : listen();
    }

    private ModelKey key(final int number)
    {
        final ModelKey known = keys.all.get(digest(number));
        if (null != known && !known.name.isEmpty())
        {
            return known.copy();
        }
        final ModelKey key = new ModelKey(digest(number));
        key.name = Integer.toString(number);
        key.accountId = chance.oneIn(6) ? 99 : chance.of(0L, workload.account());
        key.permissions = chance.of(3, 4, 8, 8, 9, 16);
        return key;
    }

    private Command put(final ApiKeyAction action, final int number, final Sender sender)
    {
        final ModelKey key = key(number);
        final int length = chance.of(1, 8, 63, 64, 65, 130, ApiKeyState.MAX_SEALED_LENGTH);
        key.sealed = workload.newId().repeat(length).substring(0, length);
        key.issuedBy = ApiKeyAction.IMPORT == action ? "" : sender.name();
        if (ApiKeyAction.RESTORE == action)
        {
            key.issuedBy = name();
            key.issuedTimeNs = workload.nowNs() - chance.below(1_000);
            key.version += chance.of(-1, 0, 1, 1_000_000_000);
        }
        switch (chance.below(30))
        {
            case 0, 1 -> key.name = name();
            case 2 -> key.name = chance.of("", "tab\t", "n".repeat(64));
            case 3 -> key.accountId = chance.of(-1L, workload.account());
            case 4 -> key.permissions ^= 8;
            case 5, 6, 7 -> key.version += chance.of(-1L, 1L, 1L, Long.MAX_VALUE / 2);
            case 8 -> key.sealed = "";
            case 9 -> key.issuedTimeNs = ApiKeyAction.RESTORE == action ? -1 : 0;
            default ->
            {
            }
        }
        return workload.command(Command.Kind.PUT_KEY, new Command.KeyChange(action, key));
    }

    private Command listen()
    {
        final List<ModelKey> listening = keys.all.values().stream().filter(key -> 0 != key.listenExpireTimeNs).toList();
        final ModelKey known = listening.isEmpty() || chance.oneIn(2) ? key(number()) : chance.of(listening);
        final ModelKey key = known.copy();
        key.listenOpenedTimeNs = known.listenOpenedTimeNs + (chance.oneIn(8) ? 1 : 0);
        key.version += chance.oneIn(10) ? 1 : 0;
        key.accountId += chance.oneIn(15) ? 1 : 0;
        if (chance.oneIn(8))
        {
            workload.jumpTo(known.listenExpireTimeNs - chance.below(2));
        }
        final ListenKeyAction action = chance.oneIn(3) ? ListenKeyAction.OPEN : chance.orNull(ListenKeyAction.values());
        return workload.command(Command.Kind.LISTEN_KEY, new Command.ListenKeyChange(action, key));
    }
}
