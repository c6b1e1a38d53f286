package io.lockstep.gateway.fix;

import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;

/** The manual's tables of FIX messages and tags, from the dictionaries by which the gateway validates. */
class DictionaryTablesTest
{
    private static final Path PAGE = Path.of("docs", "api", "fix.md");
    private static final String HEAD = "| type | plain | Binance's |\n|---|---|---|\n";

    @Test
    void shouldListEveryMessage() throws Exception
    {
        final List<Document> dictionaries = dictionaries();
        final String rows = dictionaries.stream().flatMap((dictionary) -> messages(dictionary, ".*"))
            .map((message) -> message.getAttribute("msgtype")).distinct()
            .map((type) -> row(type, dictionaries.stream().map((dictionary) ->
                messages(dictionary, type).map((message) -> message.getAttribute("name")).findFirst().orElse(""))))
            .collect(Collectors.joining());
        ManualTable.assertShows(PAGE, "messages", HEAD + rows);
    }

    @Test
    void shouldListTheFieldsOfMarketData() throws Exception
    {
        final List<Document> dictionaries = dictionaries();
        final String rows = Stream.of("V", "W", "X", "Y", "x", "y", "e", "f")
            .map((type) -> row(type, dictionaries.stream().map((dictionary) -> fields(dictionary, type))))
            .collect(Collectors.joining());
        ManualTable.assertShows(PAGE, "fields of market data", HEAD + rows);
    }

    private static String row(final String type, final Stream<String> cells)
    {
        return cells.collect(Collectors.joining(" | ", "| " + type + " | ", " |\n"));
    }

    /** The message's own fields and groups, without those of its components. */
    private static String fields(final Document dictionary, final String type)
    {
        final Map<String, String> tags = elements(dictionary.getElementsByTagName("field"))
            .filter((field) -> field.hasAttribute("number"))
            .collect(Collectors.toMap((field) -> field.getAttribute("name"), (field) -> field.getAttribute("number")));
        return messages(dictionary, type).flatMap((message) -> elements(message.getElementsByTagName("*")))
            .map((field) -> field.getAttribute("name")).filter(tags::containsKey)
            .map((name) -> name + '(' + tags.get(name) + ')').collect(Collectors.joining(", "));
    }

    private static Stream<Element> messages(final Document dictionary, final String types)
    {
        return elements(dictionary.getElementsByTagName("message"))
            .filter((message) -> message.getAttribute("msgtype").matches(types));
    }

    private static Stream<Element> elements(final NodeList nodes)
    {
        return IntStream.range(0, nodes.getLength()).mapToObj((i) -> (Element)nodes.item(i));
    }

    private static List<Document> dictionaries() throws Exception
    {
        return List.of(parse(FixProfile.PLAIN), parse(FixProfile.BINANCE));
    }

    private static Document parse(final FixProfile profile) throws Exception
    {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder()
            .parse(FixProfile.class.getResource(profile.dictionaryPath()).toString());
    }
}
