package dev.roster.server.agent.relay;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RateControl;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.jspecify.annotations.Nullable;

/** Accepts HTTP/2 without TLS on a port for HTTP/1.1, from clients that begin with it, as those of gRPC do. */
final class GrpcConnections extends HTTP2CServerConnectionFactory {

    GrpcConnections(HttpConfiguration http) {
        super(http);
        setMaxConcurrentStreams(GrpcRelay.MAX_CALLS);
        setInitialStreamRecvWindow(GrpcRelay.WINDOW_BYTES);
        // Go's client sends a ping for each response, to measure the bandwidth.
        setRateControlFactory(new RateControl.Factory() {});
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        HTTP2Connection connection = (HTTP2Connection) super.newConnection(connector, endPoint);
        UrlAuthorityDecoder.installIn(connection.getSession().getParser());
        return connection;
    }

    @Override
    public @Nullable Connection upgradeConnection(Connector connector, EndPoint endPoint, MetaData.Request request,
            HttpFields.Mutable response101) {
        if (!request.getMethod().equals("PRI")) {
            return null;
        }
        // A watch may be silent for any time.
        endPoint.setIdleTimeout(0);
        return super.upgradeConnection(connector, endPoint, request, response101);
    }
}
