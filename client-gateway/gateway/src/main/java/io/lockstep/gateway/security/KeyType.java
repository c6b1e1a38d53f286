package io.lockstep.gateway.security;

/** How an API key signs its requests. */
public enum KeyType
{
    HMAC("secret"),
    ED25519("ed25519"),
    RSA("rsa");

    private final String propertyName;

    KeyType(final String propertyName)
    {
        this.propertyName = propertyName;
    }

    /** The last segment of the credential's property name in the key file. */
    String propertyName()
    {
        return propertyName;
    }
}
