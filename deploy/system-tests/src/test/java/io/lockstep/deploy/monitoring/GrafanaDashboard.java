package io.lockstep.deploy.monitoring;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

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

    private GrafanaDashboard()
    {
        final DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
        printer.indentArraysWith(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE);
        json = new JsonFactory().createGenerator(new ObjectWriteContext.Base()
        {
            @Override
            public PrettyPrinter getPrettyPrinter()
            {
                return printer;
            }
        }, text);
    }

    static String of(final Map<String, Object> dashboard)
    {
        return new GrafanaDashboard().write(dashboard);
    }

    private String write(final Map<String, Object> dashboard)
    {
        final String name = MonitoringSource.text(dashboard, "name");
        json.writeStartObject();
        json.writeStringProperty("uid", "lockstep-" + name);
        json.writeStringProperty("title", "Lockstep: " + MonitoringSource.text(dashboard, "title"));
        json.writeArrayPropertyStart("tags");
        json.writeString("lockstep");
        json.writeEndArray();
        json.writeNumberProperty("schemaVersion", SCHEMA_VERSION);
        json.writeStringProperty("refresh", "10s");
        json.writeObjectPropertyStart("time");
        json.writeStringProperty("from", "now-1h");
        json.writeStringProperty("to", "now");
        json.writeEndObject();
        writeLinks();
        writeVariables();
        json.writeArrayPropertyStart("panels");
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
    private void writeLinks()
    {
        json.writeArrayPropertyStart("links");
        json.writeStartObject();
        json.writeStringProperty("type", "dashboards");
        json.writeStringProperty("title", "Lockstep");
        json.writeArrayPropertyStart("tags");
        json.writeString("lockstep");
        json.writeEndArray();
        json.writeBooleanProperty("keepTime", true);
        json.writeEndObject();
        json.writeEndArray();
    }

    /** Which Prometheus to ask. */
    private void writeVariables()
    {
        json.writeObjectPropertyStart("templating");
        json.writeArrayPropertyStart("list");
        json.writeStartObject();
        json.writeStringProperty("name", "datasource");
        json.writeStringProperty("type", "datasource");
        json.writeStringProperty("query", "prometheus");
        json.writeStringProperty("label", "Prometheus");
        json.writeEndObject();
        json.writeEndArray();
        json.writeEndObject();
    }

    private void writePanel(final int id, final Map<String, Object> panel)
    {
        final String type = panel.getOrDefault("type", "timeseries").toString();
        final boolean isGraph = "timeseries".equals(type);
        json.writeStartObject();
        json.writeNumberProperty("id", id);
        json.writeStringProperty("title", MonitoringSource.text(panel, "title"));
        json.writeStringProperty("type", type);
        writeSource();
        writePlace(isGraph ? GRAPH_WIDTH : FIGURE_WIDTH, isGraph ? GRAPH_HEIGHT : FIGURE_HEIGHT);
        json.writeObjectPropertyStart("fieldConfig");
        json.writeObjectPropertyStart("defaults");
        json.writeStringProperty("unit", panel.getOrDefault("unit", "short").toString());
        json.writeEndObject();
        json.writeArrayPropertyStart("overrides");
        json.writeEndArray();
        json.writeEndObject();
        json.writeArrayPropertyStart("targets");
        char refId = 'A';
        for (final Map<String, Object> series : MonitoringSource.series(panel))
        {
            json.writeStartObject();
            json.writeStringProperty("refId", String.valueOf(refId++));
            writeSource();
            json.writeStringProperty("expr", MonitoringSource.text(series, "expr"));
            json.writeStringProperty("legendFormat", MonitoringSource.text(series, "legend"));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void writeSource()
    {
        json.writeObjectPropertyStart("datasource");
        json.writeStringProperty("type", "prometheus");
        json.writeStringProperty("uid", "${datasource}");
        json.writeEndObject();
    }

    private void writePlace(final int width, final int height)
    {
        if (x + width > COLUMNS)
        {
            x = 0;
            y += height;
        }
        json.writeObjectPropertyStart("gridPos");
        json.writeNumberProperty("x", x);
        json.writeNumberProperty("y", y);
        json.writeNumberProperty("w", width);
        json.writeNumberProperty("h", height);
        json.writeEndObject();
        x += width;
    }
}
