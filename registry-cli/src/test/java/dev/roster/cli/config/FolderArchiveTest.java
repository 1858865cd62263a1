package dev.roster.cli.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderArchiveTest {
    private Path tree;

    @BeforeEach
    void writeTree(@TempDir Path directory) throws IOException {
        tree = directory.resolve("tree");
        for (String folder : List.of("tree/red", "tree/.git", "other")) {
            Files.writeString(Files.createDirectories(directory.resolve(folder)).resolve("a.yml"), "a: 1");
        }
    }

    @Test
    void followsALinkInsideTheFolder() throws Exception {
        Files.createSymbolicLink(tree.resolve("orders"), Path.of("red"));

        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(FolderArchive.pack(tree)))) {
            assertThat(zip.getNextEntry().getName()).isEqualTo("orders/a.yml");
            assertThat(zip.readAllBytes()).asString(UTF_8).isEqualTo("a: 1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"../other", "../other/a.yml", ".git/a.yml", ".", "orders", "missing"})
    void rejectsOtherLinks(String target) throws IOException {
        Files.createSymbolicLink(tree.resolve("orders"), Path.of(target));

        assertThatThrownBy(() -> FolderArchive.pack(tree)).hasMessageContaining("orders is a symbolic link");
    }

    @Test
    void packsFoldersWithoutWhatIsHidden() throws Exception {
        Files.createDirectories(tree.resolve(".git/objects"));
        Files.writeString(tree.resolve(".git/objects/x"), "x");
        Files.createSymbolicLink(tree.resolve(".git/link"), Path.of("/etc/hostname"));
        Files.writeString(tree.resolve(".gitignore"), "x");
        Files.writeString(tree.resolve(".metadata.yml"), "metadata: []");
        Files.createDirectories(tree.resolve("b"));
        Files.writeString(tree.resolve("b/c.yml"), "a: 1");
        Files.writeString(tree.resolve("a.yml"), "a: 1");

        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(FolderArchive.pack(tree)))) {
            List<String> names = new ArrayList<>();
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
            }
            assertThat(names).containsExactly(".metadata.yml", "a.yml", "b/c.yml", "red/a.yml");
        }
    }
}
