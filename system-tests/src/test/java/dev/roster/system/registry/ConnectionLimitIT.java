package dev.roster.system.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A member with as many streams as it accepts still responds at once to every other client. */
@Tag("long")
class ConnectionLimitIT {

    private static final String WATCH = "{\"services\":[{\"name\":\"orders\"}]}";

    private final List<Socket> sockets = new ArrayList<>();
    @AutoClose
    private final RosterProcess server = RosterProcess.builder().property("roster.security.enabled", "false")
            .property("server.jetty.max-connections", "200").build();

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void rejectsStreamsAndDropsIdleConnectionsBeforeItStopsAccepting() throws IOException {
        server.start().awaitReady();
        for (int i = 0; i < 180; i++) {
            assertThat(send("POST /api/v1/watch", WATCH)).contains("HTTP/1.1 200 OK");
        }

        assertThat(send("POST /api/v1/watch", WATCH)).contains("HTTP/1.1 503 Service Unavailable", "Connection: close");
        for (int i = 0; i < 100; i++) {
            assertThat(send("GET /api/v1/cluster", "")).contains("HTTP/1.1 200 OK");
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
    void silentConnectionsOfOneAddressLeaveRoomForOthers() throws IOException {
        server.start().awaitReady();
        for (int i = 0; i < 600; i++) {
            sockets.add(new Socket(InetAddress.getLoopbackAddress(), server.address().getPort(),
                    InetAddress.ofLiteral("127.0.0.2"), 0));
        }
        assertThat(send("GET /api/v1/cluster", "")).contains("HTTP/1.1 200 OK");

        closeSockets();
        await().ignoreExceptions().until(() -> !send("GET /api/v1/cluster", "").contains("Connection: close"));
        for (int i = 0; i < 100; i++) {
            assertThat(send("POST /api/v1/watch", WATCH)).contains("HTTP/1.1 200 OK");
        }
    }

    /** Returns the head of the response. Like any client, keeps the new connection unless it is told to close it. */
    private List<String> send(String request, String body) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.address().getPort());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write((request + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + body.length() + "\r\n\r\n" + body).getBytes(UTF_8));
        List<String> head = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).lines()
                .takeWhile(line -> !line.isEmpty()).toList();
        if (head.contains("Connection: close") && head.stream().noneMatch(line -> line.contains("text/event-stream"))) {
            socket.close();
        }
        return head;
    }
}
