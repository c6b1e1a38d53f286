package io.lockstep.deploy.command.admin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An {@code admin} subcommand: one route of the gateway, and its arguments. It is built once, and then only read. */
final class AdminRoute
{
    final String name;
    final String method;
    final String path;
    final String description;
    final List<AdminArgument> arguments = new ArrayList<>();
    /** Parameters that the subcommand always sends. */
    final Map<String, String> fixedParameters = new LinkedHashMap<>();
    /** The fields that a table shows; all if there are none. */
    List<String> columns = List.of();
    boolean isPaged;
    boolean returnsSecret;
    boolean needsReason;

    AdminRoute(final String name, final String method, final String path, final String description)
    {
        this.name = name;
        this.method = method;
        this.path = path;
        this.description = description;
    }

    boolean isChange()
    {
        return !"GET".equals(method);
    }

    /** Rewrites an error's detail, which begins with a parameter, to begin with the argument that the user typed. */
    String explain(final String detail)
    {
        return arguments.stream().filter((argument) -> detail.startsWith(argument.parameter() + ": ")).findFirst()
            .map((argument) -> argument.name() + detail.substring(argument.parameter().length())).orElse(detail);
    }
}
