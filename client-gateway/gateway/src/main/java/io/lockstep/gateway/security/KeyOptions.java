package io.lockstep.gateway.security;

/**
 * The settings of an API key that an administrator can change after its creation.
 *
 * @param addresses the IP allow list.
 * @param requiresRouteSignature whether to reject signatures that do not cover method and path.
 */
public record KeyOptions(
    AddressAllowList addresses, Dialect dialect, boolean requiresRouteSignature)
{
    public static final KeyOptions DEFAULT =
        new KeyOptions(AddressAllowList.ANYWHERE, Dialect.IDEMPOTENT, false);

    public KeyOptions with(final AddressAllowList newAddresses)
    {
        return new KeyOptions(newAddresses, dialect, requiresRouteSignature);
    }

    public KeyOptions with(final Dialect newDialect)
    {
        return new KeyOptions(addresses, newDialect, requiresRouteSignature);
    }
}
