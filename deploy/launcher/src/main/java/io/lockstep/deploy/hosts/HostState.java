package io.lockstep.deploy.hosts;

import io.lockstep.util.Digests;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * How a host differs from its bundle.
 *
 * @param installed the description that the host has; it may be empty.
 * @param changes the differences other than in the description, in words.
 * @param restartsNode whether the bundle is known to restart a running node.
 * @param goesBack whether the bundle carries an earlier release than the host has.
 * @param appliedMark identifies the bundle and its package.
 */
record HostState(
    String host, Stage stage, ClusterDescription installed, List<String> changes, boolean runsNode,
    boolean restartsNode, boolean goesBack, String appliedMark)
{
    /**
     * How far {@code cluster apply} has come on a host. The host gets a mark before its bundle runs, and another once
     * it is ready.
     */
    enum Stage
    {
        /** The host has never joined, or has not been ready since it joined. */
        NEW,
        /** A change has begun, and has not ended with a ready host. */
        UNFINISHED,
        /** The host differs from its bundle, or the bundle was run by someone else. */
        OUTDATED,
        CURRENT
    }

    /** @param deb null if the bundle has no package. */
    static HostState of(final Bundle bundle, final DebianPackage deb, final RemoteHosts.Survey survey)
    {
        final List<String> changes = new ArrayList<>();
        final boolean hasOtherPackage = null != deb && !deb.sum().equals(survey.packageSum());
        if (hasOtherPackage)
        {
            changes.add("package: " + survey.release().version() + " -> " + deb.release().version());
        }
        // Skip the API key file, which the gateway modifies. Only the host's mark shows whether the bundle's version
        // was installed.
        final List<String> paths = bundle.files().keySet().stream().filter((path) -> !HostFiles.API_KEYS.equals(path))
            .filter((path) -> differs(path, bundle, survey)).toList();
        paths.stream().filter((path) -> !HostFiles.DESCRIPTION.equals(path))
            .forEach((path) -> changes.addAll(changesOf(path, bundle, survey)));
        bundle.roles().stream().filter((role) -> !survey.running().contains(role))
            .forEach((role) -> changes.add("the " + role.word() + " is not running"));

        final boolean runsNode = survey.running().contains(Role.NODE);
        final boolean restartsNode = runsNode && bundle.roles().contains(Role.NODE) &&
            (hasOtherPackage || paths.stream().anyMatch((path) -> isReadByNode(path, bundle)));
        final String mark = sha256((null == deb ? "" : deb.sum()) + bundle.files());
        return new HostState(
            bundle.host(), stageOf(survey, changes.isEmpty() && paths.isEmpty() && mark.equals(survey.mark())),
            new ClusterDescription(HostFiles.parse(survey.texts().getOrDefault(HostFiles.DESCRIPTION, ""))), changes,
            runsNode, restartsNode, null != deb && deb.release().isBefore(survey.release()), mark);
    }

    static boolean differs(final String path, final Bundle bundle, final RemoteHosts.Survey survey)
    {
        return !sha256(bundle.files().get(path).text()).equals(survey.sums().get(path));
    }

    private static Stage stageOf(final RemoteHosts.Survey survey, final boolean isCurrent)
    {
        if (Stage.NEW.name().equals(survey.mark()) ||
            !survey.sums().containsKey(HostFiles.IDENTITY) && survey.running().isEmpty())
        {
            return Stage.NEW;
        }
        if (Stage.UNFINISHED.name().equals(survey.mark()))
        {
            return Stage.UNFINISHED;
        }
        return isCurrent ? Stage.CURRENT : Stage.OUTDATED;
    }

    /** Settings are shown key by key. Any other file may be secret, and is only named. */
    private static List<String> changesOf(final String path, final Bundle bundle, final RemoteHosts.Survey survey)
    {
        final String name = Path.of(path).getFileName().toString();
        final List<String> keys = survey.texts().containsKey(path) ?
            KeyChanges.between(HostFiles.parse(survey.texts().get(path)), bundle.properties(path)) : List.of();
        return keys.isEmpty() ? List.of(name + (survey.sums().containsKey(path) ? " changes" : " is new")) :
            keys.stream().map((change) -> name + ": " + change).toList();
    }

    private static boolean isReadByNode(final String path, final Bundle bundle)
    {
        final Map<String, String> settings = bundle.properties(Role.NODE.settingsFile());
        return Role.NODE.settingsFile().equals(path) || settings.containsValue(path);
    }

    static String sha256(final String text)
    {
        return HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
