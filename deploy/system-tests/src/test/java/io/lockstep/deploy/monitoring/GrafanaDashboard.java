package io.lockstep.deploy.monitoring;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;

import java.io.IOException;
import java.io.StringWriter;
import java.util.Map;

/** A dashboard as Grafana imports it. */
final class GrafanaDashboard
{
    private static final int SCHEMA_VERSION = 39;
    private static final int COLUMNS = 24;
    private static final int GRAPH_WIDTH = 12;
    private static final int GRAPH_HEIGHT = 8;
    private static final int FIGURE_WIDTH = 6;
    private static final int FIGURE_HEIGHT = 4;

    private final StringWriter text = new StringWriter();
    private final JsonGenerator json;
    private int x;
    private int y;

    private GrafanaDashboard() throws IOException
    {
        final DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
        printer.indentArraysWith(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE);
        json = new JsonFactory().createGenerator(text).setPrettyPrinter(printer);
    }

    static String of(final Map<String, Object> dashboard) throws IOException
    {
        return new GrafanaDashboard().write(dashboard);
    }

    private String write(final Map<String, Object> dashboard) throws IOException
    {
        final String name = MonitoringSource.text(dashboard, "name");
        json.writeStartObject();
        json.writeStringField("uid", "lockstep-" + name);
        json.writeStringField("title", "Lockstep: " + MonitoringSource.text(dashboard, "title"));
        json.writeArrayFieldStart("tags");
        json.writeString("lockstep");
        json.writeEndArray();
        json.writeNumberField("schemaVersion", SCHEMA_VERSION);
        json.writeStringField("refresh", "10s");
        json.writeObjectFieldStart("time");
        json.writeStringField("from", "now-1h");
        json.writeStringField("to", "now");
        json.writeEndObject();
        writeLinks();
        writeVariables();
        json.writeArrayFieldStart("panels");
        int id = 1;
        for (final Map<String, Object> panel : MonitoringSource.panels(dashboard))
        {
            writePanel(id++, panel);
        }
        json.writeEndArray();
        json.writeEndObject();
        json.close();
        return text.toString() + '\n';
    }

    /** To the other dashboards. */
    private void writeLinks() throws IOException
    {
        json.writeArrayFieldStart("links");
        json.writeStartObject();
        json.writeStringField("type", "dashboards");
        json.writeStringField("title", "Lockstep");
        json.writeArrayFieldStart("tags");
        json.writeString("lockstep");
        json.writeEndArray();
        json.writeBooleanField("keepTime", true);
        json.writeEndObject();
        json.writeEndArray();
    }

    /** Which Prometheus to ask. */
    private void writeVariables() throws IOException
    {
        json.writeObjectFieldStart("templating");
        json.writeArrayFieldStart("list");
        json.writeStartObject();
        json.writeStringField("name", "datasource");
        json.writeStringField("type", "datasource");
        json.writeStringField("query", "prometheus");
        json.writeStringField("label", "Prometheus");
        json.writeEndObject();
        json.writeEndArray();
        json.writeEndObject();
    }

    private void writePanel(final int id, final Map<String, Object> panel) throws IOException
    {
        final String type = panel.getOrDefault("type", "timeseries").toString();
        final boolean isGraph = "timeseries".equals(type);
        json.writeStartObject();
        json.writeNumberField("id", id);
        json.writeStringField("title", MonitoringSource.text(panel, "title"));
        json.writeStringField("type", type);
        writeSource();
        writePlace(isGraph ? GRAPH_WIDTH : FIGURE_WIDTH, isGraph ? GRAPH_HEIGHT : FIGURE_HEIGHT);
        json.writeObjectFieldStart("fieldConfig");
        json.writeObjectFieldStart("defaults");
        json.writeStringField("unit", panel.getOrDefault("unit", "short").toString());
        json.writeEndObject();
        json.writeArrayFieldStart("overrides");
        json.writeEndArray();
        json.writeEndObject();
        json.writeArrayFieldStart("targets");
        char refId = 'A';
        for (final Map<String, Object> series : MonitoringSource.series(panel))
        {
            json.writeStartObject();
            json.writeStringField("refId", String.valueOf(refId++));
            writeSource();
            json.writeStringField("expr", MonitoringSource.text(series, "expr"));
            json.writeStringField("legendFormat", MonitoringSource.text(series, "legend"));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void writeSource() throws IOException
    {
        json.writeObjectFieldStart("datasource");
        json.writeStringField("type", "prometheus");
        json.writeStringField("uid", "${datasource}");
        json.writeEndObject();
    }

    private void writePlace(final int width, final int height) throws IOException
    {
        if (x + width > COLUMNS)
        {
            x = 0;
            y += height;
        }
        json.writeObjectFieldStart("gridPos");
        json.writeNumberField("x", x);
        json.writeNumberField("y", y);
        json.writeNumberField("w", width);
        json.writeNumberField("h", height);
        json.writeEndObject();
        x += width;
    }
}
