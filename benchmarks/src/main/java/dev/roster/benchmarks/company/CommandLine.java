package dev.roster.benchmarks.company;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The command line in a server's executable jar, run in this JVM. Starting a JVM takes so long that the server's background work
 * would hide the command's; {@code cli.ConfigGet} measures that start.
 */
final class CommandLine implements AutoCloseable {
    private final URLClassLoader classes;

    CommandLine(Path jar, Path directory) throws IOException {
        List<URL> libraries = new ArrayList<>();
        try (FileSystem packed = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.list(packed.getPath("BOOT-INF/lib"))) {
            for (Path file : files.filter(one -> !one.toString().contains("logback")).toList()) {
                libraries.add(Files.copy(file, directory.resolve("" + file.getFileName())).toUri().toURL());
            }
        }
        classes = new URLClassLoader(libraries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Runs a command, and throws with its output unless it succeeds. */
    void run(List<String> arguments) throws ReflectiveOperationException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            Class<?> terminal = classes.loadClass("dev.roster.cli.command.Terminal");
            Object runner = classes.loadClass("dev.roster.cli.RosterCli").getMethod("runner", terminal).invoke(null,
                    terminal.getMethod("system").invoke(null));
            Object code = runner.getClass().getMethod("run", String[].class).invoke(runner,
                    (Object) arguments.toArray(String[]::new));
            if (!code.equals(0)) {
                throw new IllegalStateException("exit code " + code + ": " + output.toString(StandardCharsets.UTF_8));
            }
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
