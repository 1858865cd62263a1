package dev.roster.server.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files and commands, on a real disk and with a real shell. */
class DestinationTest {
    @TempDir
    Path directory;

    @Test
    void checksBeforeAndReloadsAfterAndDoesNeitherWithoutAChange() throws Exception {
        Destination destination = destination("check: echo check $(cat \"$FILE\" ../f) >>../log",
                "reload: echo reload $(cat \"$FILE\") >>../log");
        Files.writeString(file(), "old\n");

        assertThat(destination.apply("new\n")).isTrue();
        assertThat(destination.apply("new\n")).isFalse();

        assertThat(directory.resolve("log")).hasContent("check new old\nreload new");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("f", "files", "log");
    }

    @Test
    void aReaderOfTheOldFileReadsItWhole() throws Exception {
        Destination destination = destination();
        destination.apply("old");

        try (InputStream reader = Files.newInputStream(file())) {
            destination.apply("new");

            assertThat(reader).hasContent("old");
        }
    }

    @Test
    void repairsTheMode() throws Exception {
        Files.setPosixFilePermissions(Files.writeString(file(), "same"), PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(destination("owner: " + Files.getOwner(file()).getName()).apply("same")).isTrue();

        assertThat(Files.getPosixFilePermissions(file())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aFailedCheckLeavesTheFileAndTellsOfAPrivateOneInPrivate() throws Exception {
        Files.writeString(file(), "old");
        Destination destination = destination("check: cat \"$FILE\"; exit 3", "reload: touch ../reloaded");

        String told = destination
                .explain(catchThrowableOfType(RenderFailure.class, () -> destination.apply("hunter2")));

        Path problem = directory.resolve(".f.roster-problem");
        assertThat(told).isEqualTo("the check ended with 3: see " + problem);
        assertThat(problem).hasContent("hunter2");
        assertThat(Files.getPosixFilePermissions(problem)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(file()).hasContent("old");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("f", "files", ".f.roster-problem");
    }

    @Test
    void quotesTheBeginningOfWhatACommandSaysOfAPublicFile() throws Exception {
        Destination destination = destination("mode: 0644", "check: yes no | head -c 300000; exit 1");

        assertThat(destination.explain(catchThrowableOfType(RenderFailure.class, () -> destination.apply("x"))))
                .startsWith("the check ended with 1: no no").hasSizeLessThan(5000);
    }

    @Test
    void aReloadThatFailedIsMadeUpForByTheNextProcess() throws Exception {
        assertThatThrownBy(() -> destination("reload: exit 1").apply("new")).hasMessage("the reload ended with 1");
        Destination next = destination("reload: echo reloaded >>../log");

        assertThat(next.apply("new")).isTrue();
        assertThat(next.apply("new")).isFalse();

        assertThat(directory.resolve("log")).hasContent("reloaded");
    }

    @Test
    void killsACommandThatHangsWithWhatItStarted() throws Exception {
        Destination destination = destination("timeout: 1s", "check: sleep 600 & echo $! >../child; wait");

        assertThatThrownBy(() -> destination.apply("new")).hasMessageContaining("killed after its timeout");

        long child = Long.parseLong(Files.readString(directory.resolve("child")).strip());
        // Where nobody reaps orphans it stays, without a command.
        await().until(() -> ProcessHandle.of(child).flatMap(process -> process.info().command()).isEmpty());
        assertThat(file()).doesNotExist();
    }

    @Test
    void removesWhatACrashHasLeft() throws Exception {
        Path leftover = Files.writeString(directory.resolve(".f.roster-new1.tmp"), "hal");

        destination().apply("whole");

        assertThat(leftover).doesNotExist();
    }

    @Test
    void followsNoLink() throws Exception {
        Path other = Files.writeString(directory.resolve("other"), "other");
        Files.createSymbolicLink(file(), other);

        assertThatThrownBy(() -> destination().apply("new")).hasMessageContaining("it is a link");

        assertThat(other).hasContent("other");
    }

    private Path file() {
        return directory.resolve("f");
    }

    private Destination destination(String... lines) throws IOException {
        DefinitionFolder folder = new DefinitionFolder(directory);
        folder.define("f", "", lines);
        return new Destination(DefinitionReader.readAll(folder.path()).getFirst());
    }
}
