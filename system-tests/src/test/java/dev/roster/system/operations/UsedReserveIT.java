package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A store that the rollbacks of many users have filled beyond its limit. */
@Tag("long")
class UsedReserveIT {

    @AutoClose
    private final RosterProcess server = RosterProcess.builder().property("roster.store.max-size", "32MB").build();

    @AutoClose
    private final RosterProcess empty = RosterProcess.builder().property("roster.store.max-size", "32MB").build();

    @Test
    void keepsTheKillSwitchUnderReviewAndCanBeRestored() throws Exception {
        ApiUser admin = adminOf(server);
        String flags = "{'flags': {'f': {'state': 'ENABLED', 'variants': {'on': '" + "x".repeat(60_000) + "'}}}}";
        assertThat(
                admin.publish("prod/configs/roster.flags.orders", "json", flags.replace("'", "\\\""), 0).statusCode())
                .isEqualTo(201);
        admin.ok("PUT", "namespaces/prod/publish-rules", "{'reviewRequired': true}", 0);
        assertThat(admin.publish("staging/configs/small", "text", "x".repeat(40_000), 0).statusCode()).isEqualTo(201);
        for (int n = 0; admin.publish("staging/configs/large" + n, "text", "x".repeat(500_000), 0)
                .statusCode() < 300; n++) {
            assertThat(n).isLessThan(100);
        }
        int version = 1;
        for (int n = 0; n < 8; n++) {
            ApiUser user = admin.newEditor("user" + n);
            while (user.send("POST", "namespaces/staging/configs/small/rollback", "{'toVersion': 1}", version)
                    .statusCode() == 200) {
                assertThat(version++).isLessThan(100);
            }
        }
        assertThat(admin.ok("GET", "cluster/space", "", 0).path("bytes").asLong()).isGreaterThan(34_000_000);

        admin.ok("PUT", "namespaces/prod/flag-sets/orders/flags/f/state", "{'enabled': false, 'emergency': 'outage'}",
                0);

        assertThat(admin.restoreInto(admin).body()).contains("a restore needs room");
        HttpResponse<String> restored = admin.restoreInto(adminOf(empty));
        assertThat(restored.statusCode()).as(restored.body()).isEqualTo(200);
    }

    private static ApiUser adminOf(RosterProcess process) {
        return ApiUser.withToken(process.start().awaitReady().address(), process.issueToken(Role.ADMIN));
    }
}
