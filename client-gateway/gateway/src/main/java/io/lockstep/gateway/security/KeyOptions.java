package io.lockstep.gateway.security;

/**
 * The settings of an API key that an administrator can change after its creation.
 *
 * @param addresses         from which the key may be used.
 * @param clientOrderIdRule for the key's orders.
 */
public record KeyOptions(AddressList addresses, ClientOrderIdRule clientOrderIdRule)
{
    /** The options of a key that states none. */
    public static final KeyOptions DEFAULT = new KeyOptions(AddressList.ANYWHERE, ClientOrderIdRule.IDEMPOTENT);

    public KeyOptions with(final AddressList newAddresses)
    {
        return new KeyOptions(newAddresses, clientOrderIdRule);
    }

    public KeyOptions with(final ClientOrderIdRule newRule)
    {
        return new KeyOptions(addresses, newRule);
    }
}
