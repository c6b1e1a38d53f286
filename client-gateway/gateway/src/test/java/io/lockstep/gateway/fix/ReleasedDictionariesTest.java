package io.lockstep.gateway.fix;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every message, field and value of a released FIX dictionary is in today's, and is as optional as it was. */
class ReleasedDictionariesTest
{
    private static final String PREFIX = "fix-";

    static List<Path> releasedDictionaries() throws IOException
    {
        try (Stream<Path> files = Files.walk(Path.of("src", "test", "resources", "released")))
        {
            return files.filter((file) -> file.getFileName().toString().startsWith(PREFIX)).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releasedDictionaries")
    void shouldKeepEverythingThatWasDefined(final Path released) throws Exception
    {
        final Set<String> gone = definitions(released);
        assertTrue(gone.size() > 300, "definitions: " + gone.size());
        gone.removeAll(definitions(
            Path.of("src", "main", "resources", "fix", released.getFileName().toString().substring(PREFIX.length()))));
        assertEquals(Set.of(), gone);
    }

    private static Set<String> definitions(final Path file) throws Exception
    {
        final Set<String> definitions = new TreeSet<>();
        collect(DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()), "", definitions);
        return definitions;
    }

    private static void collect(final Node parent, final String path, final Set<String> definitions)
    {
        for (Node child = parent.getFirstChild(); null != child; child = child.getNextSibling())
        {
            if (child instanceof Element element)
            {
                final String named = path + '/' + String.join(" ",
                    Stream.of("name", "msgtype", "number", "type", "enum", "required").map(element::getAttribute)
                    .filter((value) -> !value.isEmpty()).toList());
                definitions.add(named);
                collect(element, named, definitions);
            }
        }
    }
}
