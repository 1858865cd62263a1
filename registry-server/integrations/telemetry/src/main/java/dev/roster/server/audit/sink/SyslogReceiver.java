package dev.roster.server.audit.sink;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a syslog receiver.
 *
 * @param protocol the transport
 * @param host DNS name or IP address; an IPv6 address without brackets
 * @param port 1 to 65535
 */
public record SyslogReceiver(Protocol protocol, String host, int port) {
    private static final Pattern FORM = Pattern
            .compile("(udp|tcp|tls)://(?:\\[([0-9a-fA-F:.]+)]|([A-Za-z0-9._-]+))(?::([0-9]{1,5}))?");

    /** The transport, with its default port. */
    public enum Protocol {
        /** One datagram per message (RFC 5426), without delivery guarantee. */
        UDP(514),
        /** A stream of length-prefixed messages (RFC 6587). */
        TCP(601),
        /** The same, encrypted (RFC 5425). */
        TLS(6514);

        private final int port;

        Protocol(int port) {
            this.port = port;
        }
    }

    /**
     * Reads {@code tls://logs.example.org:6514}; an IPv6 address stands in brackets, and the port may be left out.
     *
     * @throws IllegalArgumentException if the text is of another form
     */
    public static SyslogReceiver valueOf(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (matcher.matches()) {
            Protocol protocol = Protocol.valueOf(matcher.group(1).toUpperCase(Locale.ROOT));
            int port = matcher.group(4) == null ? protocol.port : Integer.parseInt(matcher.group(4));
            if (port >= 1 && port <= 65535) {
                return new SyslogReceiver(protocol, matcher.group(2) == null ? matcher.group(3) : matcher.group(2),
                        port);
            }
        }
        throw new IllegalArgumentException("'" + text + "' is not a syslog receiver, expected udp://, tcp:// or tls://"
                + " with host and port, such as tls://logs.example.org:6514");
    }

    @Override
    public String toString() {
        return protocol.name().toLowerCase(Locale.ROOT) + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + port;
    }
}
