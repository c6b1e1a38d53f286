package io.lockstep.deploy.sandbox;

import io.lockstep.deploy.process.ShellQuoter;
import java.util.List;
import java.util.Map;

/** The changes to the caller's environment: no proxies, and trust in the instance's CA. Stateless. */
final class SandboxEnvironment
{
    /** OpenSSL, Go and Rust's native roots read the first. */
    private static final List<String> CA_VARIABLES = List.of(
        "SSL_CERT_FILE", "NIX_SSL_CERT_FILE", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE", "HTTPLIB2_CA_CERTS",
        "WEBSOCKET_CLIENT_CA_BUNDLE", "NODE_EXTRA_CA_CERTS", "DENO_CERT");

    private SandboxEnvironment()
    {
    }

    /** Shell commands that make the changes. They extend the shell's values, so those never pass through Java. */
    static String script(final SandboxFiles files, final Map<String, String> inherited)
    {
        final StringBuilder script = new StringBuilder();
        // A proxy is unreachable from the sandbox, and would only keep the bot from the gateway.
        inherited.keySet().stream().filter((name) -> name.matches("(?i)[a-z_]\\w*_proxy"))
            .forEach((name) -> script.append("unset ").append(name).append('\n'));
        CA_VARIABLES.forEach((name) -> script.append("export " + name + "=" + quoted(files.ca()) + "\n"));
        final String javaOptions = "-Djavax.net.ssl.trustStore=" + quotedForJava(files.javaTrustStore().toString()) +
            " -Dhttp.nonProxyHosts=* -DsocksNonProxyHosts=*";
        return script +
            "export PYTHONPATH=" + quoted(files.pythonPath()) + "\"${PYTHONPATH:+:$PYTHONPATH}\"\n" +
            "export JAVA_TOOL_OPTIONS=\"${JAVA_TOOL_OPTIONS:+$JAVA_TOOL_OPTIONS }\"" + quoted(javaOptions) + "\n";
    }

    private static String quoted(final Object text)
    {
        return ShellQuoter.of(text.toString());
    }

    /** The JVM splits its options at blanks. It knows both kinds of quotes, and no escapes. */
    private static String quotedForJava(final String text)
    {
        return '"' + text.replace("\"", "\"'\"'\"") + '"';
    }
}
