package dev.roster.system.sso;

import static dev.roster.system.sso.Providers.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The command {@code roster} of the command line's archive, with a home folder of its own. It opens no browser. */
record RosterCommand(Path home) {

    static RosterCommand install(Path home) throws IOException, InterruptedException {
        String archive = "../registry-cli/target/roster-cli-" + System.getProperty("roster.version") + ".tar.gz";
        assertThat(new ProcessBuilder("tar", "-xzf", archive, "--strip-components=1", "-C", home.toString()).start()
                .waitFor()).as(archive).isZero();
        return new RosterCommand(home);
    }

    JavaProcess start(String... arguments) throws IOException {
        Path log = Files.createTempFile(home, "output", ".txt");
        ProcessBuilder command = new ProcessBuilder(home.resolve("bin/roster").toString());
        command.command().addAll(List.of(arguments));
        command.environment().keySet().retainAll(List.of("PATH"));
        command.environment()
                .putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "XDG_CONFIG_HOME", home.toString()));
        return new JavaProcess(command.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
    }

    /** Returns the output of a command that must end with this code. */
    String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        try (JavaProcess command = start(arguments)) {
            assertThat(command.awaitExit()).as(command::output).isEqualTo(exitCode);
            return command.output();
        }
    }

    static MatchResult awaitOutput(JavaProcess command, String regex) {
        Pattern pattern = Pattern.compile(regex);
        SOON.until(() -> !command.process().isAlive() || pattern.matcher(command.output()).find());
        return pattern.matcher(command.output()).results().findFirst()
                .orElseThrow(() -> new AssertionError(command.output()));
    }
}
