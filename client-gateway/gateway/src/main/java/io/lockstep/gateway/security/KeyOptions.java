package io.lockstep.gateway.security;

/**
 * The settings of an API key that an administrator can change after its creation.
 *
 * @param addresses the IP allow list.
 * @param requiresRouteSignature whether to reject signatures that do not cover method and path.
 */
public record KeyOptions(
    AddressAllowList addresses, ClientOrderIdRule clientOrderIdRule, boolean requiresRouteSignature)
{
    public static final KeyOptions DEFAULT =
        new KeyOptions(AddressAllowList.ANYWHERE, ClientOrderIdRule.IDEMPOTENT, false);

    public KeyOptions with(final AddressAllowList newAddresses)
    {
        return new KeyOptions(newAddresses, clientOrderIdRule, requiresRouteSignature);
    }

    public KeyOptions with(final ClientOrderIdRule newRule)
    {
        return new KeyOptions(addresses, newRule, requiresRouteSignature);
    }
}
