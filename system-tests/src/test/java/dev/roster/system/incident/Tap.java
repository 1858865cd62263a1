package dev.roster.system.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.incident.Recording.Entry;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A TCP proxy between one instance and the members, which shows the instance's requests to a listener. */
final class Tap implements AutoCloseable {
    private static final Pattern OF_INTEREST = Pattern
            .compile(
                    "/api/v1/(watch(\\?.*)?|namespaces/[^/]+/(config-reports/.*|services/[^/]+/(instances/.*|\\w+-reports)))");
    private static final AtomicInteger STREAMS = new AtomicInteger();

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final String name;
    private final List<URI> members;
    private final Consumer<Entry> seen;

    /** @param members tried in this order */
    Tap(String name, List<URI> members, Consumer<Entry> seen) throws IOException {
        this.name = name;
        this.members = members;
        this.seen = seen;
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Thread.startVirtualThread(() -> relay(client));
                }
            } catch (IOException e) {
                assertThat(listener.isClosed()).as("%s", e).isTrue();
            }
        });
    }

    String address() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    private void relay(Socket client) {
        String stream = null;
        try (client; Socket member = connect()) {
            client.setTcpNoDelay(true);
            member.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> {
                try (client) {
                    member.getInputStream().transferTo(client.getOutputStream());
                } catch (IOException _) {
                    // The other direction ends with it.
                }
            });
            InputStream in = new BufferedInputStream(client.getInputStream());
            while (true) {
                String head = head(in);
                Map<String, String> headers = head.lines().skip(1).filter(line -> line.contains(": "))
                        .collect(Collectors
                                .toMap(line -> line.split(": ", 2)[0].toLowerCase(Locale.ROOT),
                                        line -> line.split(": ", 2)[1]));
                byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
                member.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
                member.getOutputStream().write(body);
                String[] request = head.split(" ", 3);
                if (!request[0].equals("GET") && OF_INTEREST.matcher(request[1]).matches()) {
                    headers.keySet().removeIf(header -> !header.matches("accept|content-type|roster-.*"));
                    stream = request[1].startsWith("/api/v1/watch") ? name + "#" + STREAMS.incrementAndGet() : null;
                    seen.accept(new Entry(0, stream == null ? name : stream, request[0], request[1], headers,
                            new String(body, StandardCharsets.UTF_8)));
                }
            }
        } catch (IOException _) {
            if (stream != null) {
                seen.accept(Entry.mark("CLOSE", stream));
            }
        }
    }

    private Socket connect() throws IOException {
        for (URI member : members.subList(0, members.size() - 1)) {
            try {
                return new Socket(member.getHost(), member.getPort());
            } catch (ConnectException _) {
                // The next one may run.
            }
        }
        return new Socket(members.getLast().getHost(), members.getLast().getPort());
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
