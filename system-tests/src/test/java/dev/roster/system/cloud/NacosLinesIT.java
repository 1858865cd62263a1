package dev.roster.system.cloud;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The lines of nacos-client that {@code -Droster.nacos.lines=1.4,2.2,2.3,2.4,2.5,3.2} names, on a cluster that does nothing else.
 * Every build runs the oldest and the newest in {@link AllClientsIT}.
 */
@Isolated
@EnabledIfSystemProperty(named = "roster.nacos.lines", matches = ".+")
@Tag("long")
class NacosLinesIT {

    @Test
    void allCallsWorkBeforeAndAfterAKilledLeader(@TempDir Path directory) throws IOException {
        try (Members members = new Members(); NacosUsers users = new NacosUsers(members)) {
            users.start(directory, System.getProperty("roster.nacos.lines").split(",", -1));
            users.assertAllCallsWork();

            members.cluster().awaitLeader().kill();
            members.cluster().awaitLeader();

            users.assertAllCallsWork();
            users.assertInstancesGoWithThem();
        }
    }
}
