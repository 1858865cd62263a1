package dev.roster.system.registry;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.Credentials;
import dev.roster.client.InstanceKeeper;
import dev.roster.client.RosterClient;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process with one Java client for each of several services, each with an instance and a stream. It stands in for as
 * many applications, and makes the starter's calls; unlike those, they pause and crash together.
 */
final class LiveClients {

    private LiveClients() {}

    /** Takes the addresses of the server, a token, the id of its instances, and their services. */
    public static void main(String[] arguments) throws InterruptedException {
        List<URI> addresses = Stream.of(arguments[0].split(",")).map(URI::create).toList();
        for (String service : arguments[3].split(",")) {
            RosterClient client = RosterClient.builder().addresses(addresses)
                    .credentials(Credentials.token(arguments[1])).build();
            InstanceKeeper keeper = client.keep(service, arguments[2],
                    new InstanceRegistration("127.0.0.1", 9, null, null, null, null));
            keeper.enableCrashDetection();
            client.watch().service(service);
            keeper.registered().join();
            // Polls, because the client has no callback for an open stream.
            while (!client.watch().status().connected()) {
                Thread.sleep(10);
            }
        }
        System.out.println("connected");
        Thread.currentThread().join();
    }
}
