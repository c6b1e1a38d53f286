package io.lockstep.deploy.helm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.lockstep.settings.testing.ManualTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** The objects that Helm renders from the chart, by kind and name. */
final class Chart
{
    static final Path FOLDER = ManualTable.find(Path.of("deploy/helm/lockstep"));
    static final String NAMESPACE = "trading";
    /** Any that Helm may be told; its own default here is older than the chart. */
    private static final String KUBERNETES = "1.30.0";

    private final String release;
    private final Map<String, Map<?, ?>> objects = new TreeMap<>();

    /**
     * @param release name that an operator gives.
     * @param values  file of an operator, its text.
     */
    Chart(final String release, final String values) throws IOException
    {
        this.release = release;
        final Path file = Files.createTempFile("values", ".yaml");
        final String text;
        try
        {
            text = new Helm(FOLDER).template().withKubeVersion(KUBERNETES).withName(release).withNamespace(NAMESPACE)
                .withValuesFile(Files.writeString(file, values)).call();
        }
        finally
        {
            Files.delete(file);
        }
        for (final Object document : new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(text))
        {
            if (null != document)
            {
                final Map<?, ?> object = (Map<?, ?>)document;
                objects.put(object.get("kind") + " " + at(object, "metadata", "name"), object);
            }
        }
    }

    static LintResult lint()
    {
        return new Helm(FOLDER).lint().strict().call();
    }

    Map<?, ?> object(final String kindAndName)
    {
        assertTrue(objects.containsKey(kindAndName), () -> kindAndName + " is not among " + objects.keySet());
        return objects.get(kindAndName);
    }

    /** The object that starts the pods of a process. */
    Map<?, ?> workload(final String process)
    {
        return object(("gateway".equals(process) ? "Deployment " : "StatefulSet ") + release + "-" + process);
    }

    Map<?, ?> pod(final String process)
    {
        return (Map<?, ?>)at(workload(process), "spec", "template", "spec");
    }

    Map<?, ?> container(final String process)
    {
        return (Map<?, ?>)at(pod(process), "containers", "0");
    }

    /** What is at the end of a path of names, and of places in lists; null when there is nothing. */
    static Object at(final Object root, final String... path)
    {
        Object value = root;
        for (final String step : path)
        {
            if (null == value)
            {
                return null;
            }
            value = value instanceof List<?> list ? list.get(Integer.parseInt(step)) : ((Map<?, ?>)value).get(step);
        }
        return value;
    }

    static List<Map<?, ?>> maps(final Object list)
    {
        final List<Map<?, ?>> maps = new ArrayList<>();
        ((List<?>)list).forEach((element) -> maps.add((Map<?, ?>)element));
        return maps;
    }
}
