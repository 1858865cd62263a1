package dev.roster.test;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/**
 * What a process of the server runs: its executable jar or, if the system property {@value #DIRECTORY} names a directory,
 * the distribution that this jar assembles there, with Spring AOT and an AOT cache. The first process after a build
 * waits about a minute for that; every later one starts in a third of the time.
 *
 * @param jar the jar that goes first on the class path
 * @param mainClass the class to run
 * @param jvmOptions options of the JVM that go with it
 */
record ServerProgram(Path jar, String mainClass, List<String> jvmOptions) {
    static final String DIRECTORY = "roster.server.unpack-to";

    /** How the cache is trained: {@code quick}, or {@code cluster} as in a release. */
    private static final String TRAINING = "roster.server.training";

    private static final String MAIN_CLASS = "dev.roster.server.boot.ServerMain";
    private static final String ASSEMBLY = "BOOT-INF/classes/dev/roster/server/distribution/Assembly.class";
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** What the manifest of a jar cannot say, or says only to {@code java -jar}. */
    private static final List<String> JAR_OPTIONS = List.of(
            "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED",
            "--add-opens=java.base/java.util=ALL-UNNAMED",
            "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    /**
     * Returns what there is to run, and waits while it is being assembled.
     *
     * @param jar an executable jar, or an unpacked one
     * @param java the program {@code java} of the JDK that will run it
     */
    static synchronized ServerProgram find(Path jar, Path java) {
        if (!has(jar, "BOOT-INF/") && has(jar, "dev/roster/server/boot/")) {
            return unpacked(jar);
        }
        String directory = System.getProperty(DIRECTORY);
        if (directory == null || directory.isBlank() || !has(jar, ASSEMBLY)) {
            return new ServerProgram(jar, "org.springframework.boot.loader.launch.JarLauncher", JAR_OPTIONS);
        }
        try {
            return unpacked(assemble(jar, java, Files.createDirectories(Path.of(directory).toAbsolutePath())));
        } catch (IOException e) {
            throw new UncheckedIOException("the server can't be assembled in " + directory, e);
        }
    }

    private static ServerProgram unpacked(Path jar) {
        Path flags = jar.resolveSibling("jvm.flags");
        return Files.exists(flags)
                ? new ServerProgram(jar, MAIN_CLASS,
                        List.of("@" + jar.resolveSibling("jvm.options"), "-XX:Flags=" + flags))
                : new ServerProgram(jar, "dev.roster.server.boot.RosterServer", JAR_OPTIONS);
    }

    private static boolean has(Path jar, String entry) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().anyMatch(one -> one.getName().startsWith(entry));
        } catch (IOException e) {
            // The start reports what is wrong with the file.
            return false;
        }
    }

    /** Returns the unpacked jar. Other JVMs of the same build wait for the one that came first. */
    private static Path assemble(Path packed, Path java, Path directory) throws IOException {
        String training = System.getProperty(TRAINING, "quick");
        // Another build of the jar is another program, and so is another JDK.
        Path home = directory.resolve("%08x-%08x-%s".formatted(checksum(packed), java.hashCode(), training));
        Path jar = home.resolve(packed.getFileName());
        try (FileChannel lock = FileChannel.open(directory.resolve("lock"), CREATE, WRITE)) {
            lock.lock();
            // In place, because the cache would not follow a move when the class path has a second entry.
            Path done = home.resolve("assembled");
            if (!Files.exists(done)) {
                if (Files.exists(home)) {
                    FileTree.delete(home);
                }
                Path log = directory.resolve("assembly.log");
                if (!succeeds(java, log, packed, "assemble", home.toString())) {
                    throw new IOException(Files.readString(log));
                }
                if (!succeeds(java, log, jar, "optimize", "--spring-aot", "--train=" + training)) {
                    System.err.println("Roster's server will start more slowly: " + Files.readString(log));
                }
                Files.createFile(done);
            }
        }
        return jar;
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

    private static boolean succeeds(Path java, Path log, Path jar, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(java.toString(), "-XX:TieredStopAtLevel=1", "-jar", jar.toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            return process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(command + " was interrupted", e);
        } finally {
            process.destroy();
        }
    }
}
