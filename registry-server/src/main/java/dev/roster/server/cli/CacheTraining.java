package dev.roster.server.cli;

import dev.roster.server.trust.JoinToken;
import dev.roster.server.trust.JoinTokenFile;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Records a temporary member and writes its AOT cache: linked classes (JEP 483) and method profiles (JEP 515). It is in
 * the server's jar because the image has no shell.
 *
 * <p>Run it with the server's JVM options and its unpacked jar as the
 * class path. The arguments are the cache file and a mode:
 *
 * <ul>
 * <li>{@code cluster}: three members with mutual TLS under load. Falls back to {@code quick} if that fails.
 * <li>{@code quick}: one member and one request of each kind.
 * </ul>
 *
 * The file is replaced atomically. If no cache can be written, the exit code is 1 and the file stays as it was.
 */
public final class CacheTraining {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Path work;
    private final String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator));
    private final List<Process> processes = new ArrayList<>();
    private boolean closed;

    private CacheTraining(Path work) {
        this.work = work;
    }

    public static void main(String[] args) throws InterruptedException {
        if (args.length != 2 || !List.of("cluster", "quick").contains(args[1])) {
            System.err.println("Usage: CacheTraining FILE cluster|quick");
            System.exit(2);
        }
        Path cache = Path.of(args[0]).toAbsolutePath();
        System.exit((args[1].equals("cluster") && train(cache, 3)) || train(cache, 1) ? 0 : 1);
    }

    private static boolean train(Path cache, int members) throws InterruptedException {
        String subject = members == 1 ? "one member" : "a cluster";
        try {
            CacheTraining training = new CacheTraining(Files.createTempDirectory(cache.getParent(), "training-"));
            Runtime.getRuntime().addShutdownHook(new Thread(training::close));
            try {
                training.record(members);
                training.write(cache);
            } finally {
                training.close();
            }
            System.out.println("Trained the AOT cache on " + subject + ".");
            return true;
        } catch (IOException e) {
            System.err.println("Could not train the AOT cache on " + subject + ": " + e);
            return false;
        }
    }

    private void record(int count) throws IOException, InterruptedException {
        List<TrainingMember> members = TrainingMember.onFreePorts(count, work);
        JoinTokenFile.write(work.resolve(TrainingMember.JOIN_TOKEN), JoinToken.random(new SecureRandom()));
        List<Process> started = new ArrayList<>();
        for (TrainingMember member : members) {
            List<String> arguments = new ArrayList<>();
            if (started.isEmpty()) {
                arguments.addAll(List.of("-XX:AOTMode=record", "-XX:AOTConfiguration=recording"));
                // Without load, C2 would learn to compile code that runs only at the start. Never record at level 1:
                // the JVM replays that level, and does not optimize such methods again.
                arguments.add("-XX:TieredStopAtLevel=" + (count == 1 ? 2 : 4));
                // The JVM's defaults. Those of few-cores.flags would delay profiling in so short a run.
                arguments.addAll(List.of("-XX:Tier2InvokeNotifyFreqLog=11", "-XX:Tier2BackedgeNotifyFreqLog=14"));
            } else {
                arguments.add("-XX:TieredStopAtLevel=1");
            }
            arguments.add("dev.roster.server.boot.ServerMain");
            arguments.addAll(member.settings(members));
            started.add(java(member.name(), arguments));
        }
        try (TrainingLoad load = new TrainingLoad(members)) {
            long deadline = System.nanoTime() + LIMIT.toNanos();
            while (!load.isReady()) {
                for (int i = 0; i < count; i++) {
                    if (!started.get(i).isAlive() || System.nanoTime() - deadline > 0) {
                        throw failure(members.get(i).name());
                    }
                }
                Thread.sleep(200);
            }
            load.run();
        }
        // The JVM writes its recording when it exits.
        started.getFirst().destroy();
        if (!started.getFirst().waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw failure(members.getFirst().name());
        }
        started.forEach(Process::destroyForcibly);
    }

    private void write(Path cache) throws IOException, InterruptedException {
        // Adapters are machine code for this CPU, but packages and images run on others.
        run("assembly", "-XX:AOTMode=create", "-XX:AOTConfiguration=recording", "-XX:AOTCache=cache",
                "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
        run("verification", "-XX:AOTMode=on", "-XX:AOTCache=cache", "-version");
        Files.move(work.resolve("cache"), cache, StandardCopyOption.ATOMIC_MOVE);
    }

    private void run(String name, String... arguments) throws IOException, InterruptedException {
        Process process = java(name, List.of(arguments));
        if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw failure(name);
        }
    }

    private IOException failure(String name) throws IOException {
        List<String> log = Files.readAllLines(work.resolve(name + ".log"));
        return new IOException(name + " failed or timed out:\n"
                + String.join("\n", log.subList(Math.max(0, log.size() - 20), log.size())));
    }

    /** Passes on no variables, system properties or agents: they may name a real cluster, its backups or its ports. */
    private synchronized Process java(String name, List<String> arguments) throws IOException {
        if (closed) {
            throw new IOException("the training was stopped");
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // A machine with much memory would otherwise write a cache that only fits heaps above 32 GiB.
        command.add("-Xmx768m");
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("(-XX:|-Xmx|--).*")).forEach(command::add);
        command.addAll(List.of("-cp", classPath));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).directory(work.toFile()).redirectErrorStream(true)
                .redirectOutput(work.resolve(name + ".log").toFile());
        builder.environment().keySet().retainAll(List.of("LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH"));
        processes.add(builder.start());
        return processes.getLast();
    }

    private synchronized void close() {
        closed = true;
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        FileSystemUtils.deleteRecursively(work.toFile());
    }
}
