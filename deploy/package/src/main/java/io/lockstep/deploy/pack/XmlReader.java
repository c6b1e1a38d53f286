package io.lockstep.deploy.pack;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Reads small XML files. Stateless. */
final class XmlReader
{
    private XmlReader()
    {
    }

    static Element read(final Path file) throws IOException
    {
        try
        {
            final DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            return factory.newDocumentBuilder().parse(file.toFile()).getDocumentElement();
        }
        catch (final SAXException | ParserConfigurationException ex)
        {
            throw new IOException(file + " cannot be read: " + ex.getMessage(), ex);
        }
    }

    static List<Element> children(final Element parent, final String name)
    {
        final List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); null != node; node = node.getNextSibling())
        {
            if (node instanceof Element element && name.equals(element.getNodeName()))
            {
                found.add(element);
            }
        }
        return found;
    }

    /** Text of the first child of that name; empty if there is none. */
    static String text(final Element parent, final String name)
    {
        final List<Element> found = children(parent, name);
        return found.isEmpty() ? "" : found.get(0).getTextContent().trim();
    }
}
