package dev.roster.system.released;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The samples of what the servers of the releases have stored, and ways into a server that runs with them. */
final class ReleasedData {

    private ReleasedData() {}

    /** Returns a token of the admin whose password stands in a directory. */
    static String token(RosterProcess server, Path data) throws IOException {
        String password = Files.readString(data.resolve("admin-password")).strip();
        try (RosterClient admin = client(server.address(), Credentials.user("admin", password))) {
            return admin.security().issueToken(new TokenRequest("test", Role.ADMIN, null)).secret();
        }
    }

    /** Patient, since a cold server on a busy machine takes seconds to check a password. */
    static RosterClient client(URI server, Credentials credentials) {
        return RosterClient.builder().address(server.toString()).credentials(credentials)
                .requestTimeout(Duration.ofSeconds(30)).build();
    }

    /** Returns whether a server reports its upgrade as finalized. */
    static boolean isFinalized(RosterProcess server, String token) {
        try (RosterClient admin = client(server.address(), Credentials.token(token))) {
            return Objects.requireNonNull(admin.cluster().status().finalized());
        }
    }

    static Path unpack(ReleasedServer release, Path directory) throws IOException {
        return unpack("data-" + release + ".zip", directory);
    }

    static Path unpack(String sample, Path directory) throws IOException {
        Path data = directory.resolve("data");
        try (ZipInputStream zip = new ZipInputStream(resource(sample))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
        return data;
    }

    static InputStream resource(String name) {
        return Objects.requireNonNull(ReleasedData.class.getResourceAsStream(name), name);
    }
}
