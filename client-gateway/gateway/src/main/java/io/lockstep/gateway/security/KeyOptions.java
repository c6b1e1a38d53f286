package io.lockstep.gateway.security;

/**
 * The settings of an API key that an administrator can change after its creation.
 *
 * @param addresses              from which the key may be used.
 * @param clientOrderIdRule      for the key's orders.
 * @param requiresRouteSignature whether signatures that cover neither method nor path are rejected.
 */
public record KeyOptions(AddressList addresses, ClientOrderIdRule clientOrderIdRule, boolean requiresRouteSignature)
{
    /** The options of a key that states none. */
    public static final KeyOptions DEFAULT = new KeyOptions(AddressList.ANYWHERE, ClientOrderIdRule.IDEMPOTENT, false);

    public KeyOptions with(final AddressList newAddresses)
    {
        return new KeyOptions(newAddresses, clientOrderIdRule, requiresRouteSignature);
    }

    public KeyOptions with(final ClientOrderIdRule newRule)
    {
        return new KeyOptions(addresses, newRule, requiresRouteSignature);
    }
}
