package dev.roster.system.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.AddressStatus;
import dev.roster.client.ClaimSpec;
import dev.roster.client.HeldClaim;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A client whose leases are about as short as its request timeout, while the member that it uses stops responding. */
@Isolated
@Tag("long")
class HungFollowerIT {
    private static final Duration TTL = Duration.ofSeconds(6);

    @Test
    void anInstanceAndALockOutliveIt() throws InterruptedException {
        try (RosterCluster cluster = RosterCluster.start();
                RosterClient observer = cluster.clientOf(List.of(cluster.awaitLeader().address()));
                RosterClient client = cluster
                        .clientOf(cluster.followers().stream().map(RosterProcess::address).toList())) {
            Instance registered = client
                    .keep("orders", "a", new InstanceRegistration("127.0.0.1", 8080, null, TTL, null, null))
                    .registered().join();
            HeldClaim lock = client.keepSession(TTL, "orders").claim(ClaimSpec.lock("nightly"));
            await().during(TTL).atMost(TTL.multipliedBy(10)).until(lock::isHeld);

            URI used = client.addresses().stream().filter(AddressStatus::inUse).findFirst().orElseThrow().address();
            RosterProcess hung = cluster.members().stream().filter(one -> one.address().equals(used)).findFirst()
                    .orElseThrow();
            hung.pause();
            try {
                // Nothing must happen, so there is no event to await: the servers need real time to expire a lease.
                Thread.sleep(TTL.multipliedBy(3));

                // An instance that expired and registered again has a later revision.
                assertThat(observer.registry().get("orders").instances()).extracting(Instance::revision)
                        .containsExactly(registered.revision());
                assertThat(lock.verify()).as("the lock is still held").isTrue();
            } finally {
                hung.resume();
            }
        }
    }
}
