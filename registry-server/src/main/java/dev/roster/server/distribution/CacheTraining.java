package dev.roster.server.distribution;

import dev.roster.server.trust.JoinToken;
import dev.roster.server.trust.JoinTokenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.util.FileSystemUtils;

/** Records a temporary member and writes its AOT cache: linked classes (JEP 483) and method profiles (JEP 515). */
final class CacheTraining {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Distribution server;
    private final Path work;
    private final List<Process> processes = new ArrayList<>();
    private boolean closed;

    private CacheTraining(Distribution server, Path work) {
        this.server = server;
        this.work = work;
    }

    /**
     * Trains the cache unless one at least as good exists. If a cluster cannot be trained, one member is.
     *
     * @return false if no cache could be written; an existing one then stays
     */
    static boolean provide(Distribution server, Training training) throws IOException {
        AotCache cache = server.cache();
        if (cache.wasTrained(Training.CLUSTER) || cache.wasTrained(training)) {
            return true;
        }
        return train(server, training) || (training == Training.CLUSTER && provide(server, Training.QUICK));
    }

    private static boolean train(Distribution server, Training kind) {
        System.out.println("Training the AOT cache on " + kind.subject + ", for faster starts (up to two minutes).");
        try {
            CacheTraining training = new CacheTraining(server, Files.createTempDirectory(server.home(), "training-"));
            Runtime.getRuntime().addShutdownHook(new Thread(training::close));
            try {
                training.record(kind.members);
                server.cache().replaceBy(training.write(), kind);
            } finally {
                training.close();
            }
            System.out.println("Trained the AOT cache on " + kind.subject + ".");
            return true;
        } catch (IOException e) {
            System.err.println("Could not train the AOT cache on " + kind.subject + ": " + e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
                // The JVM's defaults. Those for few cores would delay profiling in so short a run.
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

    private Path write() throws IOException, InterruptedException {
        // Adapters are machine code for this CPU, but packages and images run on others.
        run("assembly", "-XX:AOTMode=create", "-XX:AOTConfiguration=recording", "-XX:AOTCache=cache",
                "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
        run("verification", "-XX:AOTMode=on", "-XX:AOTCache=cache", "-version");
        return work.resolve("cache");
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
        command.add(Distribution.java().toString());
        command.addAll(server.jvmOptions());
        // A machine with much memory would otherwise write a cache that only fits heaps above 32 GiB.
        command.addAll(List.of("-Xms64m", "-Xmx768m", "-cp", server.jar().toString()));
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
