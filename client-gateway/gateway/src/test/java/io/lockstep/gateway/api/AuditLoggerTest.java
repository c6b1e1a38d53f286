package io.lockstep.gateway.api;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.lockstep.client.RecordedClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;

class AuditLoggerTest
{
    private final Logger logger = (Logger)LoggerFactory.getLogger("io.lockstep.gateway.audit");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        lines.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
    }

    @AfterEach
    void stop()
    {
        logger.detachAppender(lines);
        logger.setLevel(null);
        http.close();
    }

    private List<Map<String, String>> written()
    {
        return lines.list.stream().map((line) -> line.getKeyValuePairs().stream()
            .collect(Collectors.toMap((pair) -> pair.key, (pair) -> pair.value.toString()))).toList();
    }

    @Test
    void shouldTellWhoseKeyAskedForWhat()
    {
        http.form("/api/v1/admin/assets", "assetId=7000&code=X&scale=8", http.admin);
        assertEquals(List.of(Map.of(
            "apiKey", http.admin.key(), "address", "127.0.0.1", "request", "POST /api/v1/admin/assets",
            "httpStatus", "400", "assetId", "7000", "code", "X", "scale", "8")), written());
    }

    @Test
    void shouldTellTheExchangeWhoAskedAndWhy()
    {
        http.form(
            "/api/v1/admin/assets", "assetId=7&code=X&scale=8&reason=%C3%BCber%20%3Cb%3E%20%26%20more", http.admin);
        http.form("/api/v1/admin/assets", "assetId=8&code=Y&scale=8", http.admin);
        final ClusterCommand.Request request = (client) -> client.createAsset(7, 8, "X");
        assertEquals(
            RecordedClient.attributionOf(request.by(http.admin.key(), "\u00fcber <b> & more")),
            RecordedClient.attributionOf(http.cluster.commands.get(0).request()));
        assertEquals(
            RecordedClient.attributionOf(request.by(http.admin.key(), null)),
            RecordedClient.attributionOf(http.cluster.commands.get(1).request()));
    }

    @Test
    void shouldRefuseALongReason()
    {
        assertEquals(
            "{\"code\":-1130,\"msg\":\"Data sent for parameter 'reason' is not valid.\"," +
            "\"detail\":\"reason: must have at most 128 bytes in UTF-8, and has 130\"}",
            http.form("/api/v1/admin/assets", "assetId=7&code=X&scale=8&reason=" + "%C3%BC".repeat(65), http.admin)
                .body());
        assertEquals(List.of(), http.cluster.commands);
    }

    @Test
    void shouldTellOfWhoeverMayNot()
    {
        http.form("/api/v1/admin/assets", "assetId=7&code=X&scale=8", http.alice);
        assertEquals("401", written().get(0).get("httpStatus"));
        assertEquals(http.alice.key(), written().get(0).get("apiKey"));
    }

    @Test
    void shouldNotTellOfReadersAndTraders()
    {
        http.signed("GET", "/api/v3/account", "", http.alice);
        http.signed("GET", "/api/v1/admin/api-keys", "", http.admin);
        assertEquals(List.of(), written());
    }
}
