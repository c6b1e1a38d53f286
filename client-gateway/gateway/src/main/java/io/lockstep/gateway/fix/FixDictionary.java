package io.lockstep.gateway.fix;

import org.agrona.collections.Int2ObjectHashMap;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The messages and fields of a profile, read from the very document that clients download. Immutable. */
final class FixDictionary
{
    private static final int LAST_STANDARD_TAG = 956;

    private final Map<String, Field> fieldsByName = new HashMap<>();
    private final Map<String, Element> components = new HashMap<>();
    private final Map<String, Layout> messages = new HashMap<>();
    private final Layout header;

    /**
     * @param label the name and the tag, for error texts.
     * @param values the allowed values; empty if the format alone decides.
     */
    record Field(int tag, String label, FieldFormat format, Set<String> values)
    {
    }

    /** @param entry the layout of the entries if the field counts a repeating group, else null. */
    record Member(Field field, boolean isRequired, Layout entry)
    {
    }

    /** The fields of the header, a message or a group's entry. The first field of an entry delimits it. */
    record Layout(String name, List<Member> members, Int2ObjectHashMap<Member> byTag)
    {
    }

    FixDictionary(final FixProfile profile)
    {
        final Element root = read(profile);
        for (final Element field : children(section(root, "fields")))
        {
            final Set<String> values = new LinkedHashSet<>();
            children(field).forEach((value) -> values.add(value.getAttribute("enum")));
            final int tag = Integer.parseInt(field.getAttribute("number"));
            fieldsByName.put(nameOf(field), new Field(
                tag, nameOf(field) + '(' + tag + ')', FieldFormat.of(field.getAttribute("type")), values));
        }
        children(section(root, "components")).forEach((component) -> components.put(nameOf(component), component));
        header = layoutOf(section(root, "header"));
        children(section(root, "messages"))
            .forEach((message) -> messages.put(message.getAttribute("msgtype"), layoutOf(message)));
    }

    Layout header()
    {
        return header;
    }

    /** Whether FIX 4.4 or this profile has the tag in any message. */
    boolean isDefined(final int tag)
    {
        return tag <= LAST_STANDARD_TAG || fieldsByName.values().stream().anyMatch((field) -> tag == field.tag());
    }

    /** Null if the profile has no such message. */
    Layout message(final String type)
    {
        return messages.get(type);
    }

    private Layout layoutOf(final Element parent)
    {
        final Layout layout = new Layout(nameOf(parent), new ArrayList<>(), new Int2ObjectHashMap<>());
        addMembers(layout, parent, true);
        return layout;
    }

    private void addMembers(final Layout layout, final Element parent, final boolean isParentRequired)
    {
        for (final Element child : children(parent))
        {
            final boolean isRequired = isParentRequired && "Y".equals(child.getAttribute("required"));
            if ("component".equals(child.getTagName()))
            {
                addMembers(layout, Objects.requireNonNull(components.get(nameOf(child)), nameOf(child)), isRequired);
                continue;
            }
            final Field field = Objects.requireNonNull(fieldsByName.get(nameOf(child)), nameOf(child));
            // Skip BeginString and BodyLength, because the frame decoder has already consumed them.
            if (Tags.BEGIN_STRING != field.tag() && Tags.BODY_LENGTH != field.tag())
            {
                final Member member =
                    new Member(field, isRequired, "group".equals(child.getTagName()) ? layoutOf(child) : null);
                layout.members().add(member);
                layout.byTag().put(field.tag(), member);
            }
        }
    }

    private static Element read(final FixProfile profile)
    {
        try (InputStream document = FixDictionary.class.getResourceAsStream(profile.dictionaryPath()))
        {
            return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(document)
                .getDocumentElement();
        }
        catch (final IOException | ParserConfigurationException | SAXException ex)
        {
            throw new IllegalStateException("cannot read " + profile.dictionaryPath(), ex);
        }
    }

    private static Element section(final Element root, final String name)
    {
        return (Element)root.getElementsByTagName(name).item(0);
    }

    private static String nameOf(final Element element)
    {
        return element.getAttribute("name");
    }

    private static List<Element> children(final Element parent)
    {
        final List<Element> children = new ArrayList<>();
        for (Node node = parent.getFirstChild(); null != node; node = node.getNextSibling())
        {
            if (node instanceof Element child)
            {
                children.add(child);
            }
        }
        return children;
    }
}
