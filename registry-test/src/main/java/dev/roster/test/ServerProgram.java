package dev.roster.test;

import dev.roster.api.security.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/**
 * What a process of the server runs: its executable jar as it is or, where the system property {@value #DIRECTORY} names a
 * directory, that jar unpacked below it with a cache of the classes that one server has loaded and linked (JEP 514). The first
 * process after a build makes it, which takes as long as four starts; every later one starts in half the time.
 *
 * @param jar the jar that goes first on the class path
 * @param mainClass the class to run
 * @param jvmOptions options of the JVM that go with it
 */
record ServerProgram(Path jar, String mainClass, List<String> jvmOptions) {
    static final String DIRECTORY = "roster.server.unpack-to";

    private static final String MAIN_CLASS = "dev.roster.server.boot.RosterServer";
    private static final String CACHE = "start-up.aot";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /**
     * Returns what there is to run. Who asks while the cache is being made waits for it, as that takes less than starts without it.
     *
     * @param packed the executable jar
     * @param java the program {@code java} of the JDK that will run it
     * @param options those that its JVM gets
     * @param helper what else is on its class path, after the jar
     */
    static synchronized ServerProgram find(Path packed, Path java, List<String> options, Path helper) {
        if (isUnpacked(packed)) {
            return new ServerProgram(packed, MAIN_CLASS, List.of());
        }
        String directory = System.getProperty(DIRECTORY);
        if (directory == null || directory.isBlank()) {
            return new ServerProgram(packed, "org.springframework.boot.loader.launch.JarLauncher", List.of());
        }
        try {
            // Another build of the jar is another program, and so is another JDK.
            Path home = Path.of(directory, "%08x-%08x".formatted(checksum(packed), java.hashCode()));
            if (!Files.exists(home)) {
                Files.createDirectories(home.getParent());
                new Unpacking(java, options, packed, helper).into(home);
            }
            Path cache = home.resolve(CACHE);
            return new ServerProgram(home.resolve(packed.getFileName()), MAIN_CLASS,
                    Files.exists(cache) ? List.of("-XX:AOTCache=" + cache) : List.of());
        } catch (IOException e) {
            throw new UncheckedIOException("the server can't be unpacked to " + directory, e);
        }
    }

    private static boolean isUnpacked(Path jar) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.getEntry(MAIN_CLASS.replace('.', '/') + ".class") != null;
        } catch (IOException e) {
            // The start reports what is wrong with the file.
            return false;
        }
    }

    /** A build that can be repeated gives all files one time, so that this takes what is in them. */
    private static long checksum(Path jar) throws IOException {
        CRC32 checksum = new CRC32();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            zip.stream().forEach(
                    entry -> checksum.update((entry.getName() + entry.getCrc()).getBytes(StandardCharsets.UTF_8)));
        }
        return checksum.getValue();
    }

    private record Unpacking(Path java, List<String> options, Path packed, Path helper) {

        /** Several processes may do so at the same time: the first one that is done wins. */
        void into(Path home) throws IOException {
            Path draft = Files.createTempDirectory(home.getParent(), "draft-");
            try {
                into(home, draft);
            } finally {
                FileTree.delete(draft);
            }
        }

        private void into(Path home, Path draft) throws IOException {
            Path program = draft.resolve("program");
            run(draft, List.of(java.toString(), "-Djarmode=tools", "-jar", packed.toString(), "extract",
                    "--destination", program.toString()));
            // A JVM checks that a cache is of the very class path that it is given, names and times included.
            try {
                Files.move(program, home);
            } catch (FileAlreadyExistsException | DirectoryNotEmptyException e) {
                return;
            }
            Path jar = home.resolve(packed.getFileName());
            Path seen = draft.resolve("seen");
            train(new ServerProgram(jar, MAIN_CLASS,
                    List.of("-XX:AOTMode=record", "-XX:AOTConfiguration=" + seen)));
            if (!Files.exists(seen)) {
                // Where a process cannot be asked to end, it tells nothing.
                return;
            }
            Path cache = draft.resolve(CACHE);
            List<String> making = new ArrayList<>(List.of(java.toString()));
            making.addAll(options);
            making.addAll(List.of("-XX:AOTMode=create", "-XX:AOTConfiguration=" + seen, "-XX:AOTCache=" + cache, "-cp",
                    jar + System.getProperty("path.separator") + helper));
            run(draft, making);
            Files.move(cache, home.resolve(CACHE));
        }

        /** Lets a server do what all do: become ready, and answer a first request. */
        private static void train(ServerProgram program) {
            try (RosterProcess trainee = RosterProcess.builder().program(program).build()) {
                trainee.start().awaitReady().issueToken(Role.READER);
                // At its end it writes what it has seen.
                trainee.stop(LIMIT);
            }
        }

        private static void run(Path directory, List<String> command) throws IOException {
            Path output = directory.resolve("output");
            Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                    .redirectOutput(output.toFile()).start();
            try {
                if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                    process.destroyForcibly();
                    throw new IOException(command + " has failed: " + Files.readString(output));
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
                throw new IOException(command + " was interrupted", e);
            }
        }
    }
}
