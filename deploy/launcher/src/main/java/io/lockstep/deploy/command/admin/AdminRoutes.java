package io.lockstep.deploy.command.admin;

import io.lockstep.json.Json;
import io.lockstep.util.UncheckedIo;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Derives the subcommands of {@code admin} from the gateway's {@code admin-routes.json}, in the order of that file. */
final class AdminRoutes
{
    private AdminRoutes()
    {
    }

    static List<AdminRoute> all()
    {
        final List<AdminRoute> all = new ArrayList<>();
        Json.asObject(Json.parse(UncheckedIo.resource(AdminRoutes.class, "admin-routes.json"))).forEach((name, route) ->
            section(route, "commands").forEach((command, declared) ->
                all.add(subcommand(command, Json.asObject(declared), name.split(" "), route))));
        return all;
    }

    private static AdminRoute subcommand(
        final String name, final Map<String, Object> command, final String[] methodAndPath, final Object route)
    {
        final AdminRoute result = new AdminRoute(name, methodAndPath[0], methodAndPath[1], (String)command.get("help"));
        section(route, "parameters").forEach((parameter, value) ->
        {
            final Map<String, Object> declared = Json.asObject(value);
            final boolean isTaken = !(command.get("takes") instanceof List<?> taken) || taken.contains(parameter);
            if (isTaken && declared.get("argument") instanceof String usage)
            {
                result.arguments.add(AdminArgument.of(
                    parameter, usage, (String)declared.getOrDefault("help", declared.get("description"))));
            }
        });
        section(command, "sends").forEach((parameter, value) -> result.fixedParameters.put(parameter, (String)value));
        result.columns = command.get("columns") instanceof String fields ? List.of(fields.split(" ")) : List.of();
        result.isPaged = Json.asObject(route).containsKey("page");
        result.returnsSecret = command.containsKey("showsSecret");
        result.needsReason = command.containsKey("needsReason");
        return result;
    }

    private static Map<String, Object> section(final Object object, final String name)
    {
        return Json.asObject(Json.asObject(object).getOrDefault(name, Map.of()));
    }
}
