package io.lockstep.node.security;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.preflight.ProcessPlan;
import io.lockstep.sbe.proof.ProofLogon;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;
import io.lockstep.service.status.IssuedPrincipals;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.settings.Rule;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;
import io.lockstep.util.Digests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The principals that may connect to the cluster and its archives, with their secrets. Immutable once read. */
public final class Principals
{
    /** The principal that a node uses to connect to its own archive and to those of its peers. */
    public static final String NODE_PRINCIPAL_ID = "node";

    private static final int SECRET_LENGTH = 32;
    private static final int KEY_DIGEST_LENGTH = 16;
    private static final String SECRET_WORDING = "base64 of " + SECRET_LENGTH + " bytes";
    private static final Pattern NAME =
        Pattern.compile("(?i:principal)\\.(.+)\\.((?i)roles|accounts|secret|overlap|retired|proof|sessions)");
    private static final Rule<byte[]> SECRET = Rule.of(SECRET_WORDING, Principals::secret);
    private static final Rule<String> ROLES = Rule.of(
        "one or more of " + Arrays.stream(Role.values()).map(Role::name).collect(Collectors.joining(", ")),
        Principals::roles);
    private static final Rule<String> ACCOUNTS =
        Rule.matching("account ids and ranges, such as 7,10-12", Pattern.compile("[0-9, -]*"));
    private static final Rule<Long> SESSIONS = Rule.number(1, 100, "");
    private static final Rule<String> PROOF =
        Rule.matching("required or optional", Pattern.compile("(?i)required|optional"));

    private final Map<String, Entry> byId = new HashMap<>();
    /** A second secret with which a principal may log on, during a rotation. */
    private final Map<String, Entry> overlapById = new HashMap<>();
    /** Earlier secrets of gateways. They admit the SBE keys that they have issued, and nothing else. */
    private final List<Entry> retired = new ArrayList<>();
    private final Map<String, Long> maxSessionsById = new HashMap<>();
    private IssuedPrincipals issued = new IssuedPrincipals();

    /** A principal and its 32-byte secret. If it requires proof of sender, it gets no cluster session without. */
    record Entry(Principal principal, byte[] secret, boolean requiresProof, String secretId)
    {
        /**
         * Derives the secret's id with a plain hash. An HMAC under the secret could be used as the answer to a
         * challenge.
         */
        Entry(final Principal principal, final byte[] secret, final boolean requiresProof)
        {
            this(principal, secret, requiresProof,
                HexFormat.of().formatHex(Digests.sha256().digest(secret), 0, Principal.SECRET_ID_LENGTH / 2));
        }
    }

    private Principals()
    {
    }

    /**
     * Reads the principals file, which must not be readable by anyone but its owner. It holds the Java properties
     * {@code principal.<id>.roles}, {@code .accounts} (for traders), {@code .secret} (32 bytes in base64),
     * {@code .overlap} (a second secret), {@code .retired} (a gateway's earlier secrets),
     * {@code .proof} (required or optional) and {@code .sessions} (the most at a time).
     *
     * @throws SettingsException if the file is invalid. The message never contains a secret.
     */
    public static Principals read(final Path file)
    {
        try
        {
            requireSecret(file);
            return of(PropertiesParser.parse(TextFile.read(file)), file);
        }
        catch (final IOException ex)
        {
            throw new SettingsException("principals.file: " + SettingsException.unreadable(file, ex).getMessage());
        }
    }

    /** The file as a preflight check reads it, with the key of the node principal. */
    public static ProcessPlan.KeyFile keyFile(final Path file)
    {
        return new ProcessPlan.KeyFile("principals.file", file, (path) -> read(path).nodeCredentials());
    }

    /** Whether the file has a trader that {@code lockstep up} makes for the manual's examples. */
    public boolean hasExampleTraders()
    {
        return byId.containsKey("trader-1001") || byId.containsKey("trader-1002");
    }

    /** A node principal and one administrator, whose secrets exist only in this object. */
    public static Principals withRandomSecrets(final String adminId)
    {
        final Principals principals = new Principals();
        Map.of(NODE_PRINCIPAL_ID, "NODE", adminId, "ADMIN,NODE").forEach((id, roles) ->
        {
            final byte[] secret = new byte[SECRET_LENGTH];
            new SecureRandom().nextBytes(secret);
            principals.byId.put(id, new Entry(Principal.of(id, roles, ""), secret, false));
        });
        return principals;
    }

    private static void requireSecret(final Path file) throws IOException
    {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix"))
        {
            final Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            if (permissions.contains(PosixFilePermission.GROUP_READ) ||
                permissions.contains(PosixFilePermission.OTHERS_READ))
            {
                throw new SettingsException(
                    "principals.file: must be readable by its owner only (chmod 600): " + file);
            }
        }
    }

    private static Principals of(final List<PropertiesParser.Entry> entries, final Path file)
    {
        final Map<String, Map<String, PropertiesParser.Entry>> fieldsById = new TreeMap<>();
        for (final PropertiesParser.Entry entry : entries)
        {
            final Matcher name = NAME.matcher(entry.key());
            if (!name.matches())
            {
                throw entry.error("unknown key; must be principal.<id>.roles, .accounts, .secret, .overlap, " +
                    ".retired, .proof or .sessions");
            }
            fieldsById.computeIfAbsent(name.group(1), (id) -> new HashMap<>())
                .put(name.group(2).toLowerCase(Locale.ROOT), entry);
        }

        final Principals principals = new Principals();
        fieldsById.forEach((id, fields) -> principals.add(id, fields, file));
        if (!principals.byId.containsKey(NODE_PRINCIPAL_ID) ||
            !principals.byId.get(NODE_PRINCIPAL_ID).principal().has(Role.NODE))
        {
            throw new SettingsException(
                "principal.node.roles: missing; nodes need the role NODE for each other's archives (" + file + ")");
        }
        return principals;
    }

    private void add(final String id, final Map<String, PropertiesParser.Entry> fields, final Path file)
    {
        final PropertiesParser.Entry secret = required(id, "secret", fields, file);
        final byte[] secretBytes = secretIn(secret, secret.value());
        final PropertiesParser.Entry accounts = fields.get("accounts");
        final String roles = ROLES.read(required(id, "roles", fields, file));
        final String accountIds = null == accounts ? "" : ACCOUNTS.read(accounts);
        final Principal principal;
        try
        {
            principal = Principal.of(id, roles, accountIds);
        }
        catch (final NumberFormatException ex)
        {
            throw accounts.error("must be account ids and ranges, such as 7,10-12");
        }
        catch (final IllegalArgumentException ex)
        {
            throw (null == accounts ? secret : accounts).error(ex.getMessage());
        }
        // Checked here and not in Principal, which must still decode the principals in old logs.
        if (principal.highestAccountId() > ExchangeLimits.MAX_ID)
        {
            throw accounts.error(
                "account ids must be at most " + ExchangeLimits.MAX_ID + ", not " + principal.highestAccountId());
        }
        final PropertiesParser.Entry proof = fields.get("proof");
        final boolean requiresProof = null != proof && "required".equalsIgnoreCase(PROOF.read(proof));
        if (requiresProof && principal.has(Role.NODE))
        {
            throw proof.error("must be optional for the role NODE, whose backup queries have no proof of sender");
        }
        byId.put(id, new Entry(principal, secretBytes, requiresProof));
        addOtherSecrets(byId.get(id), fields.get("overlap"), fields.get("retired"));
        if (fields.containsKey("sessions"))
        {
            maxSessionsById.put(id, SESSIONS.read(fields.get("sessions")));
        }
    }

    private void addOtherSecrets(
        final Entry first, final PropertiesParser.Entry overlap, final PropertiesParser.Entry earlier)
    {
        final Principal principal = first.principal();
        if (null != overlap)
        {
            overlapById.put(
                principal.id(), new Entry(principal, secretIn(overlap, overlap.value()), first.requiresProof()));
        }
        if (null != earlier)
        {
            if (!principal.has(Role.GATEWAY))
            {
                throw earlier.error("needs the role GATEWAY, which issues SBE keys");
            }
            Stream.of(earlier.value().split(",", -1))
                .forEach((text) -> retired.add(new Entry(principal, secretIn(earlier, text.strip()), true)));
        }
    }

    private static byte[] secretIn(final PropertiesParser.Entry line, final String text)
    {
        final byte[] secret = SECRET.parse(text);
        if (null == secret)
        {
            // Rule.read is not used here, because its error message would quote the secret.
            throw line.error("must be " + SECRET_WORDING);
        }
        return secret;
    }

    private static PropertiesParser.Entry required(
        final String id, final String field, final Map<String, PropertiesParser.Entry> fields, final Path file)
    {
        final PropertiesParser.Entry entry = fields.get(field);
        if (null == entry)
        {
            throw new SettingsException("principal." + id + "." + field + ": missing; it is required (" + file + ")");
        }
        return entry;
    }

    /** Returns null if a name is not a role. */
    private static String roles(final String text)
    {
        final String roles = text.toUpperCase(Locale.ROOT);
        for (final String name : roles.split(",", -1))
        {
            if (Arrays.stream(Role.values()).noneMatch((role) -> role.name().equals(name.strip())))
            {
                return null;
            }
        }
        return roles;
    }

    /** Returns null if the text is not a valid secret. */
    private static byte[] secret(final String base64)
    {
        try
        {
            final byte[] secret = Base64.getDecoder().decode(base64);
            return SECRET_LENGTH == secret.length ? secret : null;
        }
        catch (final IllegalArgumentException ex)
        {
            return null;
        }
    }

    /** The credentials with which a node connects to archives and to its peers. */
    public ChallengeResponse nodeCredentials()
    {
        return credentials(NODE_PRINCIPAL_ID);
    }

    /** A key for another purpose from each secret of the node principal, first from the one that this node uses. */
    public List<byte[]> deriveNodeKeys(final String purpose)
    {
        return secretsOf(NODE_PRINCIPAL_ID).stream()
            .map((entry) -> new ChallengeResponse(NODE_PRINCIPAL_ID, entry.secret()).deriveKey(purpose)).toList();
    }

    /** The credentials of a principal that exists. */
    public ChallengeResponse credentials(final String id)
    {
        return new ChallengeResponse(id, get(id).secret());
    }

    /** The credentials of a principal; null if there is none with this id and role. */
    public ChallengeResponse credentials(final String id, final Role role)
    {
        final Entry entry = get(id);
        return null != entry && entry.principal().has(role) ? new ChallengeResponse(id, entry.secret()) : null;
    }

    /** Whether the client of an open session could log on again as it did, and would lose no right. */
    public boolean admits(final Principal ofSession)
    {
        if (ofSession.isIssued())
        {
            return issuers().anyMatch((issuer) -> issuer.secretId().equals(ofSession.secretId()));
        }
        final Entry entry = get(ofSession.id());
        return null != entry && entry.principal().covers(ofSession) &&
            (ofSession.secretId().isEmpty() ||
            secretsOf(ofSession.id()).stream().anyMatch((it) -> it.secretId().equals(ofSession.secretId()))) &&
            !(entry.requiresProof() && null == ofSession.sessionKey());
    }

    /** Returns a copy that also knows the principals of the replicated state. */
    public Principals with(final IssuedPrincipals issuedPrincipals)
    {
        final Principals copy = new Principals();
        copy.byId.putAll(byId);
        copy.overlapById.putAll(overlapById);
        copy.retired.addAll(retired);
        copy.maxSessionsById.putAll(maxSessionsById);
        copy.issued = issuedPrincipals;
        return copy;
    }

    private Stream<Entry> issuers()
    {
        return Stream.of(byId.values(), overlapById.values(), retired).flatMap(Collection::stream)
            .filter((entry) -> entry.principal().has(Role.GATEWAY));
    }

    /** Returns an issued principal once for each gateway that may have issued it, with the id of that one's secret. */
    List<Entry> issuedAs(final String apiKey)
    {
        final String digest = HexFormat.of().formatHex(
            Digests.sha256().digest(apiKey.getBytes(StandardCharsets.US_ASCII)), 0, KEY_DIGEST_LENGTH);
        final IssuedPrincipals.Grant grant = issued.find(digest);
        return null == grant ? List.of() : issuers().map((issuer) -> new Entry(
            Principal.issued(digest, grant.accountId(), grant.issuedTimeNs()),
            ProofLogon.issuedSecret(issuer.secret(), apiKey, grant.issuedTimeNs()), true, issuer.secretId())).toList();
    }

    /** Returns the limit that one more session would exceed, or null. Logons that are under way do not count. */
    String exceededLimit(final Principal principal)
    {
        if (principal.isIssued() && issued.areLocked())
        {
            return "API keys are locked until the corrections of a restore are applied";
        }
        if (issued.activities().isLockedOut(principal.keyName()))
        {
            return "it has just exceeded its limit on messages or on logons";
        }
        if (principal.isIssued())
        {
            return issued.exceededLimit(principal.id());
        }
        final long maxSessions = maxSessionsById.getOrDefault(principal.id(), Long.MAX_VALUE);
        if (issued.sessionsFromFile(principal.id()) >= maxSessions)
        {
            return "it has " + maxSessions + " sessions";
        }
        return principal.isOnlyTrader() ? issued.exceededLimitOfFileTraders() : null;
    }

    /** Returns the principal once for each secret with which it may log on. */
    List<Entry> secretsOf(final String id)
    {
        return Stream.of(byId.get(id), overlapById.get(id)).filter(Objects::nonNull).toList();
    }

    /** Returns null for an unknown id. */
    Entry get(final String id)
    {
        return byId.get(id);
    }
}
