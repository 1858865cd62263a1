package dev.roster.server.store.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.raft.MemberTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyStoreFilesTest {

    @TempDir
    private Path directory;

    @Test
    void removesTheKeysOfAProcessThatWasKilledWhileItStarted() throws Exception {
        Path snapshot = Files.createFile(directory.resolve("roster-1.snapshot"));
        KeyStoreFiles killed = KeyStoreFiles.write(tls(), directory);
        assertThat(killed.tlsConfig().getKeyStore()).startsWith(directory.toString());

        try (KeyStoreFiles files = KeyStoreFiles.write(tls(), directory)) {
            assertThat(directory).isDirectoryNotContaining(
                    file -> file.toString().equals(killed.tlsConfig().getKeyStore()));
            assertThat(Path.of(files.tlsConfig().getKeyStore())).exists();
        }

        assertThat(directory).isDirectoryContaining(snapshot::equals);
        assertThat(directory.toFile().list()).hasSize(1);
    }

    private static MemberTls tls() throws Exception {
        return new MemberTls(empty(), "unused", empty());
    }

    private static KeyStore empty() throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }
}
