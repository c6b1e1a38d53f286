package io.lockstep.deploy.hosts;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The shell script at the start of a bundle. It installs the package that follows it, and joins. Stateless. */
final class BundleScript
{
    /**
     * The size check comes first, because the shell would reject a truncated command. The size is padded to a fixed
     * width.
     */
    private static final String CHECK_SIZE = """
        #!/bin/sh
        [ $(wc -c < "$0") -eq %-12d ] || { echo "lockstep: $0 is damaged; copy it again" >&2; exit 1; }
        """;
    private static final String START = """
        # The Lockstep bundle of %s. It holds secrets. Run it there as root: sh FILE
        set -eu
        fail() { echo "lockstep: $*" >&2; exit 1; }
        [ "$(id -u)" = 0 ] || fail "run this as root: sudo sh $0"
        """;
    /** Without {@code ip}, only the join checks the address, after the package is installed. */
    private static final String CHECK_ADDRESS = """
        if addresses=$(PATH="$PATH:/usr/sbin:/sbin" ip -o -4 address 2> /dev/null); then
          case "$addresses" in
            *" inet %2$s"[/\\ ]*) ;;
            *) fail "this is the bundle of %1$s at %2$s, but this host does not have that address;" \\
              "use its own bundle, or correct it with lockstep cluster init" ;;
          esac
        fi
        """;
    /** Defines the function with which the package's {@code preinst} looks for Java. */
    static final String HAS_JAVA = """
        has_java() {
          for java in "${DPKG_ROOT:-}"/usr/local/bin/java "${DPKG_ROOT:-}"/usr/bin/java \\
            "${DPKG_ROOT:-}"/usr/lib/jvm/*/bin/java; do
            feature=$("$java" -XshowSettings:properties -version 2>&1 |
              sed -n 's/^ *java.specification.version = \\([0-9]*\\).*/\\1/p')
            [ "${feature:-0}" -lt 25 ] || return 0
          done
          return 1
        }
        """;
    static final String NEEDS_JAVA = "Java 25 or newer; install one in /usr/lib/jvm";
    private static final String SUM = "sum=";
    /** Two builds may have one version, so the checksum says whether this package is installed. */
    private static final String INSTALL = """
        export DEBIAN_FRONTEND=noninteractive PATH="$PATH:/usr/sbin:/sbin"
        try() { apt-get install -qy -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confold "$@" < /dev/null; }
        get() { try "$@" || { apt-get update -q && try "$@"; }; }
        sum=%1$s
        if [ ! -x /usr/bin/lockstep ] || [ "$(cat /etc/lockstep/package.sha256 2> /dev/null)" != "$sum" ]; then
          folder=$(mktemp -d)
          trap 'rm -rf "$folder"' EXIT
          chmod 755 "$folder"
          deb="$folder/lockstep.deb"
          tail -n +LINE "$0" | head -c %2$d > "$deb"
          chmod 644 "$deb"
          [ "$(sha256sum < "$deb")" = "$sum  -" ] || fail "$0 is damaged; copy it again"
        %3$s  get --reinstall --allow-downgrades "$deb"
          echo "$sum" > /etc/lockstep/package.sha256
          rm -rf "$folder"
        fi
        command -v nft > /dev/null || get nftables
        """;
    /**
     * Runs the safety checks before the package is installed, because installing replaces the jars of running
     * processes. If the installed release lacks the checks, they run from the new package.
     */
    private static final String GUARD = """
          if command -v lockstep > /dev/null; then
            guard=lockstep
            if dpkg --compare-versions "$(dpkg-query -W -f '${Version}' lockstep)" lt %s; then
              %s
            fi
            "$guard" cluster join --before-install=%s "$@" -- "$0"
          fi
        """;
    /** Runs the unpacked launcher through bash, because the temporary folder may be mounted noexec. */
    private static final String GUARD_OF_PACKAGE = "dpkg-deb -x \"$deb\" \"$folder/new\"; guard=unpacked; " +
        "unpacked() { bash \"$folder/new/usr/share/lockstep/bin/lockstep\" \"$@\"; }";
    private static final String DROP_FORCE = """
        for option; do shift; [ "$option" = --force ] || set -- "$@" "$option"; done
        """;
    private static final String JOIN = """
        command -v lockstep > /dev/null || fail "install the package first: apt install ./lockstep_VERSION_all.deb"
        exec lockstep cluster join "$@" -- "$0"
        """;

    private BundleScript()
    {
    }

    /** The checksum of the package that a bundle carries; empty if it has none. */
    static String packageSumIn(final Path bundle) throws IOException
    {
        try (BufferedReader script = Files.newBufferedReader(bundle, StandardCharsets.ISO_8859_1))
        {
            return script.lines().takeWhile((line) -> !line.startsWith("exec ")).filter((line) -> line.startsWith(SUM))
                .map((line) -> line.substring(SUM.length())).findFirst().orElse("");
        }
    }

    /**
     * @param deb the package that follows the script, or null.
     * @param zipBytes the size of the archive that ends the bundle.
     */
    static String text(
        final String host, final String address, final DebianPackage deb, final boolean hasTunnel, final int zipBytes)
        throws IOException
    {
        final String install = null == deb ? "" : install(deb, hasTunnel);
        final String script = START.formatted(host) + CHECK_ADDRESS.formatted(host, address) + install + JOIN;
        final String rest = script.replace("+LINE", "+" + (CHECK_SIZE.lines().count() + script.lines().count() + 1));
        final long scriptBytes = (CHECK_SIZE.formatted(0) + rest).getBytes(StandardCharsets.UTF_8).length;
        return CHECK_SIZE.formatted(scriptBytes + (null == deb ? 0 : Files.size(deb.file())) + zipBytes) + rest;
    }

    private static String install(final DebianPackage deb, final boolean hasTunnel) throws IOException
    {
        final boolean isUnguarded = deb.release().isBefore(Release.FIRST_GUARDED);
        final String guard = GUARD.formatted(
            Release.FIRST_GUARDED.version(), isUnguarded ? "guard=true" : GUARD_OF_PACKAGE, deb.release().version());
        final String javaCheck = deb.release().needsJava25() ?
            HAS_JAVA.indent(2) + "  has_java || fail \"this host needs " + NEEDS_JAVA + "\"\n" : "";
        return INSTALL.formatted(deb.sum(), Files.size(deb.file()), javaCheck + guard) +
            (hasTunnel ? "command -v wg-quick > /dev/null || get wireguard-tools\n" : "") +
            (isUnguarded ? DROP_FORCE : "");
    }
}
