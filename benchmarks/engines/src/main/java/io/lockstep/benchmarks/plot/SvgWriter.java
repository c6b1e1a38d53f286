package io.lockstep.benchmarks.plot;

import java.io.StringWriter;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** A streaming writer for one SVG document. Single-threaded. */
final class SvgWriter
{
    private static final int TEXT_DROP = 4;

    private final StringWriter out = new StringWriter();
    private XMLStreamWriter xml;

    private interface Step
    {
        void run() throws XMLStreamException;
    }

    /** Begins a document with a white background. Sizes are in pixels. */
    SvgWriter(final int width, final int height, final int fontSize)
    {
        try
        {
            xml = XMLOutputFactory.newInstance().createXMLStreamWriter(out);
            xml.writeStartElement("svg");
        }
        catch (final XMLStreamException ex)
        {
            throw new IllegalStateException(ex);
        }
        attributes("xmlns", "http://www.w3.org/2000/svg", "width", width, "height", height,
            "viewBox", "0 0 " + width + " " + height, "font-family", "sans-serif", "font-size", fontSize);
        element("rect", "width", width, "height", height, "fill", "white");
    }

    /** Writes text that is vertically centred on {@code y}. {@code anchor} is start, middle or end. */
    void text(final double x, final double y, final String anchor, final String text)
    {
        try
        {
            xml.writeStartElement("text");
            attributes("x", x, "y", y, "dy", TEXT_DROP, "text-anchor", anchor);
            xml.writeCharacters(text);
            xml.writeEndElement();
        }
        catch (final XMLStreamException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** Writes an empty element. {@code namesAndValues} alternates attribute names and values. */
    void element(final String name, final Object... namesAndValues)
    {
        try
        {
            xml.writeEmptyElement(name);
        }
        catch (final XMLStreamException ex)
        {
            throw new IllegalStateException(ex);
        }
        attributes(namesAndValues);
    }

    private void attributes(final Object... namesAndValues)
    {
        try
        {
            for (int i = 0; i < namesAndValues.length; i += 2)
            {
                final Object value = namesAndValues[i + 1];
                xml.writeAttribute(
                    (String)namesAndValues[i], value instanceof Double ? decimal((Double)value) : value.toString());
            }
        }
        catch (final XMLStreamException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** Formats a coordinate with one decimal. */
    static String decimal(final double value)
    {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    /** Ends the document and returns it. Nothing can be added afterwards. */
    String finish()
    {
        try
        {
            xml.writeEndElement();
            xml.close();
        }
        catch (final XMLStreamException ex)
        {
            throw new IllegalStateException(ex);
        }
        return out.toString();
    }
}
