package dev.roster.system.quickstart;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.system.Tools;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands of every guide on an empty server, as {@link GuideShell} describes. The system property
 * {@code roster.guides} selects pages by a regular expression, such as {@code secrets|review}.
 */
@Tag("long")
class GuidesIT {
    private static final Path DOCS = Path.of("..", "docs");
    /** The other pages for operators need several machines, root or a container engine. */
    private static final List<String> OPERATING = List.of("accounts", "audit-log", "backup", "mass-failure", "security",
            "single-sign-on");

    @TempDir
    private static Path clone;

    @TempDir
    private Path folder;

    @BeforeAll
    static void prepare() throws IOException {
        Tools.require("curl");
        GuideShell.installLauncher(clone);
    }

    static List<Path> pages() throws IOException {
        String selected = "(" + System.getProperty("roster.guides", ".*") + ")\\.md";
        List<Path> pages = new ArrayList<>();
        for (Path page : Stream.concat(Workspace.list(DOCS.resolve("guides")).stream().sorted(),
                OPERATING.stream().map(name -> DOCS.resolve("operating/" + name + ".md"))).toList()) {
            if (page.getFileName().toString().matches(selected) && GuideShell.hasCommands(Files.readString(page))) {
                pages.add(page);
            }
        }
        return pages;
    }

    @ParameterizedTest
    @MethodSource("pages")
    void commandsWorkAsWritten(Path page) throws Exception {
        try (RosterProcess server = server()) {
            new GuideShell(clone, folder, server.start().awaitReady()).follow(Files.readString(page));
        }
    }

    @Test
    void noticesARejectedRequestAndUnexpectedOutput() {
        try (RosterProcess server = server()) {
            GuideShell shell = new GuideShell(clone, folder, server.start().awaitReady());

            assertThatThrownBy(() -> shell.follow("""
                    ```sh
                    curl "$ROSTER/identity" | cat
                    curl -u "$AUTH" "$ROSTER/identity"
                    ```
                    """)).isInstanceOf(AssertionError.class).hasMessageContaining("unauthenticated");
            assertThatThrownBy(() -> shell.follow("""
                    ```sh
                    curl -u "$AUTH" "$ROSTER/identity"
                    curl -u "$AUTH" "$ROSTER/namespaces/default/services"
                    # → admin
                    ```
                    """)).isInstanceOf(AssertionError.class).hasMessageContaining("to contain");
        }
    }

    private RosterProcess server() {
        return RosterProcess.builder().dataDirectory(folder.resolve("data")).build();
    }
}
