package dev.roster.server.jetty;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpScheme;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code X-Forwarded-For} and {@code X-Forwarded-Proto} of known proxies. Jetty alone believes every peer, and
 * takes the first address, which the client chooses behind a proxy that appends to the header, as Envoy and cloud load
 * balancers do. Here the client is the last address that is not a trusted proxy, as in Tomcat's {@code RemoteIpValve}.
 * The proxy has to pass {@code Host} on; other forwarded headers are ignored.
 */
public final class TrustedProxies implements HttpConfiguration.Customizer {

    private static final Pattern WITH_PORT = Pattern.compile("([0-9.]+|\\[.+]):[0-9]+");

    private final Predicate<byte[]> isProxy;

    /** Trusts the peers whose address, as its bytes, matches. */
    public TrustedProxies(Predicate<byte[]> isProxy) {
        this.isProxy = isProxy;
    }

    @Override
    public Request customize(Request request, HttpFields.Mutable responseHeaders) {
        HttpFields headers = request.getHeaders();
        if (!(headers.contains(HttpHeader.X_FORWARDED_FOR) || headers.contains(HttpHeader.X_FORWARDED_PROTO))
                || !(request.getConnectionMetaData().getRemoteSocketAddress() instanceof InetSocketAddress peer)
                || !isTrusted(peer.getAddress())) {
            return request;
        }
        InetSocketAddress client = new InetSocketAddress(clientOf(headers, peer.getAddress()), peer.getPort());
        List<String> schemes = headers.getCSV(HttpHeader.X_FORWARDED_PROTO, false);
        boolean secure = schemes.isEmpty() ? request.isSecure() : schemes.getFirst().equalsIgnoreCase("https");
        HttpURI uri = HttpURI.build(request.getHttpURI()).scheme(secure ? HttpScheme.HTTPS : HttpScheme.HTTP)
                .asImmutable();
        ConnectionMetaData connection = new ConnectionMetaData.Wrapper(request.getConnectionMetaData()) {
            @Override
            public SocketAddress getRemoteSocketAddress() {
                return client;
            }
        };
        return new Request.Wrapper(request) {
            @Override
            public HttpURI getHttpURI() {
                return uri;
            }

            @Override
            public boolean isSecure() {
                return secure;
            }

            @Override
            public ConnectionMetaData getConnectionMetaData() {
                return connection;
            }
        };
    }

    /** Stops at an entry that is no IP address: the proxy that passed it on counts as the client then. */
    private InetAddress clientOf(HttpFields headers, InetAddress peer) {
        InetAddress client = peer;
        // Split by hand: with a CSV parser, a client's open quote would swallow what the proxy has appended.
        String chain = String.join(",", headers.getValuesList(HttpHeader.X_FORWARDED_FOR));
        for (String entry : List.of(chain.split(",", -1)).reversed()) {
            InetAddress next = parse(entry.strip());
            if (next == null || !isTrusted(client)) {
                break;
            }
            client = next;
        }
        return client;
    }

    /** Some proxies add the client's port. Never resolves a name. */
    private static @Nullable InetAddress parse(String entry) {
        Matcher withPort = WITH_PORT.matcher(entry);
        try {
            return InetAddress.ofLiteral(withPort.matches() ? withPort.group(1) : entry);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private boolean isTrusted(InetAddress address) {
        return isProxy.test(address.getAddress());
    }
}
