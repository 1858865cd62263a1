package dev.roster.server.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {

    @Test
    void takesNeitherContentNorPermissionsFromALeftover(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secret"), "old");
        Path leftover = Files.writeString(folder.resolve("secret.tmp"), "a longer leftover");
        Files.setPosixFilePermissions(leftover, PosixFilePermissions.fromString("rw-rw-rw-"));

        AtomicFile.write(file, leftover, "new".getBytes(UTF_8), OwnerOnly.file());

        assertThat(file).hasContent("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(leftover).doesNotExist();
    }
}
