package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The attributes of a key whose edits in the key file are tracked. Permissions are not among them, because they can
 * only be withdrawn. {@link KeyFileJournal} stores the attributes in this order, so add at the end.
 */
enum KeyAttribute
{
    /** The cluster cannot change it. */
    ACCOUNT("account", (key) -> Long.toString(key.accountId()), null),
    CREDENTIAL(
        "secret or public key", (key) -> key.type() + " " + key.credential().text(),
        (key, source) -> key.with(source.credential())),
    ADDRESSES(
        "addresses", (key) -> key.addresses().toString(),
        (key, source) -> key.with(key.options().with(source.addresses()))),
    DIALECT(
        "dialect", (key) -> key.dialect().name(),
        (key, source) -> key.with(key.options().with(source.dialect()))),
    ROUTE_SIGNATURE(
        "requireRouteSignature", (key) -> Boolean.toString(key.requiresRouteSignature()),
        (key, source) ->
        key.with(new KeyOptions(key.addresses(), key.dialect(), source.requiresRouteSignature())));

    private final String words;
    private final Function<ApiKey, String> text;
    private final BinaryOperator<ApiKey> copier;

    KeyAttribute(final String words, final Function<ApiKey, String> text, final BinaryOperator<ApiKey> copier)
    {
        this.words = words;
        this.text = text;
        this.copier = copier;
    }

    /** One fingerprint for each attribute. */
    static List<Long> fingerprints(final ApiKey key)
    {
        return Stream.of(values()).map((attribute) -> attribute.fingerprint(key)).toList();
    }

    /**
     * The first 64 bits of a SHA-256 of the attribute's value. It is salted with the API key, which the journal does
     * not contain.
     */
    long fingerprint(final ApiKey key)
    {
        return KeyDigest.of(key.key() + ' ' + text.apply(key)).high();
    }

    boolean differs(final ApiKey one, final ApiKey other)
    {
        return !text.apply(one).equals(text.apply(other));
    }

    /** Returns the key with the source's value of this attribute. */
    ApiKey copy(final ApiKey key, final ApiKey source)
    {
        return copier.apply(key, source);
    }

    String words()
    {
        return words;
    }
}
