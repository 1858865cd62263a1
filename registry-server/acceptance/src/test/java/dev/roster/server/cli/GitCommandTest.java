package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.git.GitHost;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Runs the command line for a namespace that follows a repository, with the program git as the other side. */
abstract class GitCommandTest extends CommandTest {
    final GitHost host = new GitHost();

    @AfterEach
    void stop() {
        admin().call("DELETE", "/git", "");
        host.close();
    }

    final void follow(String settings) {
        admin().ok("PUT", "/git", "{" + settings + "'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D'}");
        admin().ok("POST", "/git/fetch", "");
    }

    /** Clones the repository into {@code ./repo}. */
    final void checkOut() {
        git("clone", "-q", "--branch=main", host.httpUrl(), ".");
    }

    final String git(String... arguments) {
        try {
            ProcessBuilder builder = new ProcessBuilder(Stream.concat(
                    Stream.of("git", "-c", "user.name=ida", "-c", "user.email=ida@example.com", "-c", "http.proxy="),
                    Stream.of(arguments)).toList()).directory(Files.createDirectories(folder.resolve("repo")).toFile())
                    .redirectErrorStream(true);
            builder.environment().put("GIT_CONFIG_GLOBAL", folder.resolve("none").toString());
            Process git = builder.start();
            String output = git.inputReader().readAllAsString();
            assertThat(git.waitFor()).as(output).isZero();
            return output;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sends the report that the starter of a registered instance would. */
    final void report(String item, long fetched, long applied, String more) {
        admin().ok("PUT", "/config-reports/one",
                "{'application': 'orders', 'service': 'orders', 'instance': 'one', 'items': [{'name': '%s', 'fetchedVersion': %d, 'appliedVersion': %d%s}]}"
                        .formatted(item, fetched, applied, more));
    }
}
