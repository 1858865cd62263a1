package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** History in staging fills the store. Production handles an incident, and an admin frees the space as the manual says. */
@Tag("faults")
class FullStoreIncidentIT {
    private final RosterProcess server = RosterProcess.builder().property("roster.store.max-size", "16MB").build();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void stopsOnlyWhoFillsItAndHasAWayOut() {
        ApiUser admin = ApiUser.withToken(server.start().awaitReady().address(), server.issueToken(Role.ADMIN));
        ApiUser ann = admin.newEditor("ann");
        String large = "x".repeat(200_000);
        assertThat(ann.publish("prod/configs/orders", "text", large, 0).statusCode()).isEqualTo(201);
        assertThat(ann.publish("prod/configs/orders", "text", "bad", 1).statusCode()).isEqualTo(200);
        ApiUser orders = ApiUser.withToken(server.address(), admin.newApplication("prod", "orders"));

        int version = 0;
        while (admin.publish("staging/configs/rules", "text", large + version, version).statusCode() < 300
                && version < 99) {
            version++;
        }

        await().untilAsserted(() -> assertThat(admin.publish("staging/configs/other", "text", large, 0).body())
                .contains("state-full", "The largest user is namespace staging", "item rules"));
        assertThat(admin.ok("GET", "overview", "", 0).at("/space/users/0/name").asString()).isEqualTo("rules");
        assertThat(orders.ok("GET", "overview", "", 0).path("space").toString()).contains("orders")
                .doesNotContain("staging");
        assertThat(ann.signIn("ann")).isTrue();
        ann.ok("POST", "namespaces/prod/configs/orders/rollback", "{'toVersion': 1}", 2);
        orders.ok("PUT", "namespaces/prod/services/orders/instances/new", ApiUser.INSTANCE, 0);
        orders.ok("POST", "namespaces/prod/services/orders/instances/new/drain", "", 0);
        assertThat(ann.publish("prod/configs/stock", "text", "small", 0).statusCode()).isEqualTo(201);

        JsonNode full = admin.ok("GET", "cluster/space", "", 0);
        assertThat(full.path("full").asBoolean()).isTrue();
        assertThat(full.at("/namespaces/0/namespace").asString()).isEqualTo("staging");
        assertThat(full.at("/applications/0/name").asString()).isEqualTo("orders");
        assertThat(full.at("/users/0/bytes").asLong() - full.at("/users/0/historyBytes").asLong()).isBetween(200_000L,
                210_000L);

        // One token takes what keys may add in prod, under ever new names.
        ApiUser batch = ApiUser.withToken(server.address(), server.issueToken(Role.APPLICATION));
        for (int n = 0; putKey(batch, "run" + n + "/state") < 300; n++) {
            assertThat(n).isLessThan(1000);
        }
        assertThat(putKey(ann, "locks/orders")).isLessThan(300);

        revertByAChangeSet(admin);
        rollBackUntilRejected(admin);
        assertThat(ann.publish("prod/configs/stock", "text", "still room", 1).statusCode()).isEqualTo(200);

        admin.purge("staging");

        assertThat(admin.ok("GET", "cluster/space", "", 0).path("bytes").asLong()).isLessThan(2L << 20);
        assertThat(admin.publish("staging/configs/other", "text", large, 0).statusCode()).isEqualTo(201);
    }

    private static void revertByAChangeSet(ApiUser user) {
        String set = "namespaces/prod/change-sets/"
                + user.ok("POST", "namespaces/prod/change-sets", "{'title': 'Back'}", 0).path("id").asString();
        user.ok("PUT", set + "/drafts/orders", "{'action': 'roll_back', 'baseVersion': 3, 'toVersion': 1}", 1);
        user.ok("POST", set + "/actions", "{'action': 'publish'}", 2);
    }

    /** Together with its new items, this is more than the share of the namespace. */
    private static void rollBackUntilRejected(ApiUser user) {
        for (int n = 0; user.publish("prod/configs/batch" + n, "text", "x".repeat(14_000), 0).statusCode() < 300; n++) {
            assertThat(n).isLessThan(100);
        }
        for (int version = 1; user.send("POST", "namespaces/prod/configs/batch0/rollback", "{'toVersion': 1}", version)
                .statusCode() != 503; version++) {
            assertThat(version).isLessThan(100);
        }
    }

    private static int putKey(ApiUser user, String key) {
        return user.send("PUT", "namespaces/prod/keys/" + key, "x".repeat(500), 0).statusCode();
    }
}
