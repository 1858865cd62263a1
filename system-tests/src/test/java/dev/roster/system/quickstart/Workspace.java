package dev.roster.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A folder outside the checkout, with Roster in {@code roster} and a local repository of its own that has no package of Roster.
 *
 * <p>The short way copies the checkout with its compiled classes, and compiles nothing again. The long way clones the last commit and tunes
 * nothing, so its times are those of a newcomer.
 */
record Workspace(Path folder) {
    static final String LONG_WAY = "roster.quickstart.clone";
    private static final String COLD = "roster.quickstart.cold";
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern NOT_COPIED = Pattern
            .compile("\\.git|\\.roster|data|(.*/)?(node_modules|src/test|target/(?!classes$)[^/]+)");

    static Workspace prepare(Path folder) throws IOException, InterruptedException {
        Workspace workspace = new Workspace(folder);
        if (Boolean.getBoolean(LONG_WAY)) {
            Process git = new ProcessBuilder("git", "clone", "-q", PROJECT.toUri().toString(), "roster")
                    .directory(folder.toFile()).start();
            String complaints = git.errorReader().readAllAsString();
            assertThat(git.waitFor()).as(complaints).isZero();
        } else {
            copy(PROJECT, folder.resolve("roster"));
        }
        if (!Boolean.getBoolean(COLD)) {
            Path shared = Path.of(System.getProperty("roster.local-repository"));
            linkAllBut("dev", shared, workspace.localRepository());
            linkAllBut("roster", shared.resolve("dev"), workspace.localRepository().resolve("dev"));
        }
        return workspace;
    }

    static Path gradle() {
        return Tools.requireFromConda("gradle", "gradle");
    }

    Path localRepository() {
        return folder.resolve("repository");
    }

    ProcessBuilder shell(String command) {
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", command).directory(folder.toFile());
        Map<String, String> environment = shell.environment();
        environment.keySet().removeIf(name -> name.startsWith("ROSTER_"));
        environment.put("ROSTER_CLIENT_LASTGOOD_DIRECTORY", folder.resolve("last-good").toString());
        environment.put("JAVA_25_HOME", System.getProperty("java.home"));
        String arguments = " -B -ntp -Dmaven.repo.local=" + localRepository();
        if (!Boolean.getBoolean(LONG_WAY)) {
            environment.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
            arguments += command.contains("roster install") ? " -Dmaven.main.skip" : "";
        }
        if (Boolean.getBoolean(COLD)) {
            environment.put("MAVEN_USER_HOME", folder.resolve("maven").toString());
        }
        if (command.startsWith("gradle")) {
            environment.put("PATH",
                    gradle().getParent() + File.pathSeparator + System.getenv("PATH"));
            environment.put("JAVA_HOME", System.getProperty("java.home"));
            // A daemon would outlive the test.
            environment.put("GRADLE_OPTS", "-Dorg.gradle.daemon=false -Dmaven.repo.local=" + localRepository());
        }
        environment.merge("MAVEN_ARGS", arguments, String::concat);
        return shell;
    }

    static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        if (!NOT_COPIED.matcher(PROJECT.relativize(from).toString()).matches()) {
            Files.copy(from, to);
            for (Path entry : list(from)) {
                copy(entry, to.resolve(entry.getFileName()));
            }
        }
    }

    /** Through links, libraries of others are fetched once for all runs. */
    private static void linkAllBut(String name, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path entry : list(from)) {
            if (Files.isDirectory(entry) && !entry.endsWith(name)) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }
}
