package dev.roster.server.cli;

import dev.roster.cli.RosterCli;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prepares the command line as a process of its own. */
final class CommandProcess {
    private CommandProcess() {}

    /** The system property {@code roster.cli.java-home} selects another runtime. */
    static ProcessBuilder of(Map<String, String> variables, String... arguments) {
        String home = System.getProperty("roster.cli.java-home", System.getProperty("java.home"));
        ProcessBuilder builder = new ProcessBuilder(home + "/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                RosterCli.class.getName());
        builder.command().addAll(List.of(arguments));
        builder.environment().putAll(variables);
        // The server's logging backend would write to standard output.
        builder.environment().put("CLASSPATH",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(entry -> !entry.matches(".*(logback|springframework).*"))
                        .collect(Collectors.joining(File.pathSeparator)));
        return builder;
    }

    static void stop(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
