package io.lockstep.core.simulation;

import org.junit.jupiter.api.Test;

import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;

/** Runs the scenario tables against the core of this class's class loader. */
public final class ScenarioSuite
{
    private static final String PACKAGE = "io.lockstep.core.scenario.";

    private ScenarioSuite()
    {
    }

    /**
     * @return null, or the first test that failed, in one line.
     * @throws ReflectiveOperationException when a test cannot be run at all.
     */
    public static String firstFailure() throws ReflectiveOperationException
    {
        final File folder = Path.of(ScenarioSuite.class.getResource("ScenarioSuite.class").getPath())
            .getParent().resolveSibling("scenario").toFile();
        final String[] files = folder.list((parent, name) -> name.endsWith("ScenarioTest.class"));
        Arrays.sort(files);
        for (final String file : files)
        {
            final Class<?> test = ScenarioSuite.class.getClassLoader().loadClass(PACKAGE + file.replace(".class", ""));
            final Method[] methods = test.getDeclaredMethods();
            Arrays.sort(methods, Comparator.comparing(Method::getName));
            for (final Method method : methods)
            {
                final String failure = method.isAnnotationPresent(Test.class) ? failure(test, method) : null;
                if (null != failure)
                {
                    return failure;
                }
            }
        }
        return null;
    }

    private static String failure(final Class<?> test, final Method method) throws ReflectiveOperationException
    {
        final Constructor<?> constructor = test.getDeclaredConstructor();
        constructor.setAccessible(true);
        method.setAccessible(true);
        try
        {
            method.invoke(constructor.newInstance());
            return null;
        }
        catch (final InvocationTargetException failed)
        {
            final String message = String.valueOf(failed.getCause());
            return test.getSimpleName() + "." + method.getName() + ": " + message.lines().findFirst().orElse("");
        }
    }
}
