package dev.roster.cli.run;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.InstanceKeeper;
import dev.roster.client.RosterException;
import dev.roster.internal.LocalHost;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The registration of the program: starting until it listens, then up. */
final class ProgramInstance implements AutoCloseable {
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);
    private static final int CONNECT_MILLIS = 500;

    private final NamespaceApi api;
    private final String host;
    private final int port;
    private InstanceKeeper keeper;
    private boolean up;

    /** Returns when the instance is registered, so that the program is not started if that is denied. */
    ProgramInstance(NamespaceApi api, String service, String address) throws InterruptedException, Refused {
        if (!address.matches(".+:\\d{1,5}")) {
            throw new Refused("--register=" + address + " is not HOST:PORT, such as orders-1.example.org:8080.");
        }
        int colon = address.lastIndexOf(':');
        this.api = api;
        host = address.substring(0, colon).replaceAll("^\\[|]$", "");
        port = Integer.parseInt(address.substring(colon + 1));
        String id = service + "-" + host.replace(':', '-') + "-" + port;
        // A second start, which will fail to bind the port, must not deregister the first.
        boolean taken = isListening()
                && api.find(api.get("/services/{service}/instances/{id}", service, id), Instance.class).isPresent();
        keeper = api.client().keep(service, taken ? id + "-" + ProcessHandle.current().pid() : id,
                registration(InstanceStatus.STARTING));
        while (keeper.state() == InstanceKeeper.State.STARTING) {
            Thread.sleep(10);
        }
        RosterException failure = keeper.failure();
        if (failure != null) {
            keeper.release();
            throw failure;
        }
    }

    private InstanceRegistration registration(InstanceStatus status) {
        return new InstanceRegistration(host, port, null, null, null, null, status, null, null, null, null, null,
                Map.of(LocalHost.METADATA, LocalHost.name()), null);
    }

    void markUpIfListening() {
        if (!up && isListening()) {
            up = true;
            // An update would wait for the next heartbeat, so a new keeper takes over. It has something to deregister
            // only after its first attempt.
            keeper.release();
            keeper = api.client().keep(keeper.service(), keeper.id(), registration(InstanceStatus.UP));
            keeper.registered().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
        }
    }

    private boolean isListening() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits until the callers have stopped choosing the instance, and deregisters it. */
    void leave() {
        keeper.drain(DRAIN_TIMEOUT);
        close();
    }

    @Override
    public void close() {
        keeper.close();
    }
}
