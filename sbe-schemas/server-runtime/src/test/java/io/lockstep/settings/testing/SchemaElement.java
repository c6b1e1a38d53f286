package io.lockstep.settings.testing;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A schema, message, field, enum or enum value of SBE, from which a {@link ManualTable} is made. */
public record SchemaElement(Element xml)
{
    private static final Pattern IDENTIFIER = Pattern.compile("\\b([a-z]+[A-Z]\\w*|[A-Z]+_[A-Z_]+)\\b");
    private static final Pattern PAGE = Pattern.compile("docs/([\\w/-]+/([\\w-]+)\\.md(?:#([\\w-]+))?)");

    /** Reads a schema such as {@code event-protocol.xml}, with the types that it includes. */
    public static SchemaElement read(final String file)
    {
        final DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        factory.setNamespaceAware(true);
        factory.setXIncludeAware(true);
        try
        {
            final Path path = ManualTable.find(Path.of("sbe-schemas", "src", "main", "resources", file));
            return new SchemaElement(factory.newDocumentBuilder().parse(path.toFile()).getDocumentElement());
        }
        catch (final IOException | ParserConfigurationException | SAXException ex)
        {
            throw new AssertionError(file, ex);
        }
    }

    /** In the order of their template ids. */
    public List<SchemaElement> messages()
    {
        return all("sbe:message").stream().sorted(Comparator.comparingInt(SchemaElement::id)).toList();
    }

    /** Without the reserved ones. */
    public List<SchemaElement> fields()
    {
        return all("field").stream().filter((field) -> !field.name().startsWith("reserved")).toList();
    }

    /** The values of the enum with this name that a message can carry; none if the type is not an enum. */
    public List<SchemaElement> valuesOf(final String type)
    {
        return all("enum").stream().filter((element) -> type.equals(element.name()))
            .flatMap((element) -> element.all("validValue").stream())
            .filter((value) -> !"NON_REPRESENTABLE".equals(value.name())).toList();
    }

    public String name()
    {
        return xml.getAttribute("name");
    }

    public String type()
    {
        return xml.getAttribute("type");
    }

    /** The id of a message, or the code of an enum value. */
    public int id()
    {
        return Integer.parseInt(xml.hasAttribute("id") ? xml.getAttribute("id") : xml.getTextContent());
    }

    /** The description as Markdown. The path of a page, such as {@code docs/api/sbe.md#batches}, becomes a link. */
    public String description()
    {
        if (!xml.hasAttribute("description"))
        {
            throw new AssertionError(name() + " needs a description in its schema, because the manual shows it");
        }
        return PAGE.matcher(IDENTIFIER.matcher(xml.getAttribute("description")).replaceAll("`$1`"))
            .replaceAll(SchemaElement::link);
    }

    private static String link(final MatchResult page)
    {
        return "[" + page.group(null == page.group(3) ? 2 : 3).replace('-', ' ') + "](../" + page.group(1) + ")";
    }

    private List<SchemaElement> all(final String tag)
    {
        final NodeList nodes = xml.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj((i) -> new SchemaElement((Element)nodes.item(i)))
            .toList();
    }
}
