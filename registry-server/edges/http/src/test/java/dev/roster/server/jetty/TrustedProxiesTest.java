package dev.roster.server.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.AddressRange;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which address and scheme a request has, depending on its peer and its forwarded headers. */
class TrustedProxiesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.0/8           | X-Forwarded-For: 192.0.2.1;X-Forwarded-Proto: https          | 127.0.0.1 false http
            127.0.0.1            | X-Forwarded-For: 192.0.2.1;X-Forwarded-Proto: https          | 192.0.2.1 true https
            127.0.0.1            | X-Forwarded-Proto: https, http                               | 127.0.0.1 true https
            127.0.0.1            | X-Forwarded-For: 192.0.2.9, 192.0.2.1                        | 192.0.2.1 false http
            127.0.0.1            | X-Forwarded-For: "192.0.2.9, 192.0.2.1                       | 192.0.2.1 false http
            127.0.0.1            | X-Forwarded-For: 192.0.2.9;X-Forwarded-For: 192.0.2.1:4711   | 192.0.2.1 false http
            127.0.0.1,10.0.0.0/8 | X-Forwarded-For: 192.0.2.9, 192.0.2.1, 10.1.1.1              | 192.0.2.1 false http
            127.0.0.1,10.0.0.0/8 | X-Forwarded-For: 10.2.2.2, 10.1.1.1                          | 10.2.2.2 false http
            127.0.0.1,10.0.0.0/8 | X-Forwarded-For: 192.0.2.9, localhost, 10.1.1.1              | 10.1.1.1 false http
            127.0.0.1            | X-Forwarded-For: [2001:db8::1]:4711                          | [2001:db8:0:0:0:0:0:1] false http
            127.0.0.1            | X-Forwarded-For: 2001:db8::1                                 | [2001:db8:0:0:0:0:0:1] false http
            127.0.0.1            | X-Forwarded-For: 192.0.2.1;Forwarded: for=192.0.2.9          | 192.0.2.1 false http
            127.0.0.1            | X-Forwarded-For: ;X-Forwarded-Host: other.example.org        | 127.0.0.1 false http
            """)
    void believesTrustedProxiesOnly(String trusted, String headers, String seen) throws Exception {
        Server server = new Server();
        HttpConnectionFactory http = new HttpConnectionFactory();
        http.getHttpConfiguration()
                .addCustomizer(new TrustedProxies(address -> Stream.of(trusted.split(","))
                        .anyMatch(range -> AddressRange.parse(range).contains(address))));
        ServerConnector connector = new ServerConnector(server, http);
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Echo());
        server.start();
        try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), connector.getLocalPort())) {
            socket.getOutputStream().write(("GET /a HTTP/1.1\r\nHost: roster.example.org\r\nConnection: close\r\n"
                    + headers.replace(";", "\r\n") + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .endsWith("\n" + seen + "://roster.example.org/a");
        } finally {
            server.stop();
        }
    }

    private static final class Echo extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            Content.Sink.write(response, true,
                    Request.getRemoteAddr(request) + " " + request.isSecure() + " " + request.getHttpURI(), callback);
            return true;
        }
    }
}
