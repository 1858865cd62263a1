package dev.roster.server.jetty;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;

/**
 * Closes connections after their response while a connector is nearly full. At its limit Jetty stops accepting, so idle
 * connections would make new clients and health probes wait without any response.
 */
public final class KeepAliveLimit implements HttpConfiguration.Customizer {

    private final int threshold;

    public KeepAliveLimit(int maxConnections) {
        this.threshold = maxConnections - maxConnections / 20;
    }

    @Override
    public Request customize(Request request, HttpFields.Mutable responseHeaders) {
        ConnectionMetaData connection = request.getConnectionMetaData();
        // A stream keeps its connection anyway, and would lose its chunked encoding.
        if (connection.getConnector().getConnectedEndPoints().size() >= threshold
                && connection.getHttpVersion() == HttpVersion.HTTP_1_1
                && !String.valueOf(request.getHttpURI().getPath()).endsWith("/api/v1/watch")) {
            responseHeaders.put(HttpFields.CONNECTION_CLOSE);
        }
        return request;
    }
}
