package dev.roster.server.distribution;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The jar's commands {@code assemble} and {@code optimize}, which create a distribution. */
public final class Assembly {
    private static final String USAGE = """
            Usage: java -jar EXECUTABLE-JAR assemble FOLDER [--spring-aot] [--train=quick|cluster] [--libraries=FOLDER]
                   java -jar FOLDER/JAR optimize [--spring-aot] [--train=quick|cluster]

            'assemble' unpacks the server into a new folder, and writes its JVM options there.

              --spring-aot        generate the bean definitions, if this Java has a compiler
              --train=KIND        record an AOT cache, which fits only the Java that runs this command
              --libraries=FOLDER  move the libraries of others there at the end, for an image layer of their own

            A step that is already done is skipped. If one of the first two fails, the exit code is 1, and the server runs without it.""";

    /** The JVM reads options from these. They are meant for the server, and could stop or spoil a step. */
    private static final Set<String> OPTION_VARIABLES = Set.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS",
            "_JAVA_OPTIONS");

    private @Nullable Path folder;
    private @Nullable Path libraries;
    private @Nullable Training training;
    private boolean springAot;

    private Assembly(String[] args) {
        boolean assemble = args[0].equals("assemble");
        for (String argument : List.of(args).subList(1, args.length)) {
            switch (argument) {
                case "--spring-aot" -> springAot = true;
                case "--train=quick" -> training = Training.QUICK;
                case "--train=cluster" -> training = Training.CLUSTER;
                case String _ when assemble && argument.matches("--libraries=.+") ->
                    libraries = Path.of(argument.substring(argument.indexOf('=') + 1));
                case String _ when assemble && folder == null && !argument.startsWith("-") ->
                    folder = Path.of(argument).toAbsolutePath();
                default -> throw new IllegalArgumentException("Unknown argument '" + argument + "'.");
            }
        }
        if (assemble && folder == null) {
            throw new IllegalArgumentException("The folder is missing.");
        }
        if (assemble == Distribution.running().isAssembled()) {
            throw new IllegalArgumentException(assemble
                    ? "This jar is already unpacked: run the executable jar."
                    : "This jar is not part of a distribution: run 'assemble' first.");
        }
    }

    public static boolean isNamedBy(String[] args) {
        return args.length > 0 && (args[0].equals("assemble") || args[0].equals("optimize"));
    }

    /** Runs the command, and returns its exit code. */
    public static int run(String[] args) {
        if (List.of(args).contains("--help")) {
            System.out.println(USAGE);
            return 0;
        }
        try {
            return new Assembly(args).run() ? 0 : 1;
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n\n" + USAGE);
            return 2;
        } catch (IOException e) {
            System.err.println("The distribution could not be written: " + e);
            return 1;
        }
    }

    private boolean run() throws IOException {
        Distribution server = folder == null ? Distribution.running() : unpack(folder);
        boolean optimized = !springAot || generateBeans(server);
        if (training != null) {
            optimized &= CacheTraining.provide(server, training);
        }
        if (libraries != null) {
            moveLibraries(server, libraries);
        }
        return optimized;
    }

    /** A JVM starts faster from plain jars than from jars within a jar, and caches only their classes. */
    private static Distribution unpack(Path folder) throws IOException {
        if (Files.exists(folder) && !(Files.isDirectory(folder) && list(folder).isEmpty())) {
            throw new IllegalArgumentException(folder + " exists: remove it, or name a new folder.");
        }
        Path packed = Distribution.running().jar();
        Distribution server = new Distribution(folder.resolve(packed.getFileName()));
        if (!java("-Djarmode=tools", "-jar", packed.toString(), "extract", "--destination", folder.toString())
                || !Files.exists(server.jar())) {
            throw new IOException(packed + " could not be unpacked");
        }
        server.writeOptions();
        return server;
    }

    private static boolean generateBeans(Distribution server) throws IOException {
        return java("-cp", server.jar().toString(), "dev.roster.server.boot.SpringAotCompiler");
    }

    private static void moveLibraries(Distribution server, Path destination) throws IOException {
        String own = "-" + Assembly.class.getPackage().getImplementationVersion() + ".jar";
        Path target = Files.createDirectories(destination.resolve("lib"));
        for (Path library : list(server.home().resolve("lib"))) {
            if (!library.toString().endsWith(own)) {
                Files.move(library, target.resolve(library.getFileName()));
            }
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private static boolean java(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Distribution.java().toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().keySet().removeAll(OPTION_VARIABLES);
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        try {
            return process.waitFor() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
