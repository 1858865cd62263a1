package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code etcdctl snapshot save} wrote at data version 3 opens for ever. The file stays as it is; a later version gets its own. */
@Tag("compat")
class StoredKeysIT {

    private static final String ADMIN = "operator:correct-horse-battery";
    private static final String AS_READER = "--dial-timeout=30s --user=orders:correct-horse-battery ";

    @Test
    void restoresBothTreesWithLeasesGrantsAndQuota(@TempDir Path data) throws IOException {
        try (InputStream sample = getClass().getResourceAsStream("snapshot-data-version-3.roster")) {
            Files.copy(sample, data.resolve("restore.seed"));
        }
        int port = FreePorts.next();
        try (RosterProcess server = RosterProcess.builder().dataDirectory(data)
                .property("roster.protocol.enabled", "etcd")
                .property("roster.protocol.etcd.port", Integer.toString(port)).build().start().awaitReady()) {
            Side etcd = Side.at("roster", port);

            assertThat(etcd.ctl(AS_READER + "get --prefix /app/"))
                    .hasToString("/app/color\nblue\n/app/owner\norders-1\n");
            assertThat(etcd.ctl(AS_READER + "get /other").toString()).contains("permission denied");
            assertThat(etcd.ctl(AS_READER + "lease timetolive --keys 6fe821e1f5c96325").toString())
                    .contains("TTL(31536000s)", "/app/owner");
            assertThat(get(etcd, "/v2/keys/app?recursive=true"))
                    .contains("\"key\":\"/app/dir/size\",\"value\":\"large\"");
            assertThat(get(etcd, "/v2/keys/app/dir/size?wait=true&waitIndex=1")).contains("\"action\":\"set\"");
            assertThat(get(Side.at("api", server.address().getPort()), "/api/v1/namespaces/default/quota"))
                    .contains("\"keys\":1000", "\"keyBytes\":1000000");
        }
    }

    private static String get(Side side, String path) {
        return side.http("GET", path, "", "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(ADMIN.getBytes(StandardCharsets.UTF_8))).body();
    }
}
