package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberTls;
import dev.roster.server.store.raft.engine.MemberPort;
import dev.roster.server.store.raft.membership.Shrinking;
import dev.roster.server.store.raft.membership.Shrinking.Step;
import dev.roster.server.trust.MemberCertificates;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes members, authenticated by their certificate, not an admin's password. The chart uses it to scale down. */
@Command(name = "shrink", description = "Removes members one at a time through the member port; used by the Helm chart.", footer = "%nExample: bin/roster shrink --keep=a=10.0.0.1:7401 --remove=b=10.0.0.2:7401,c=10.0.0.3:7401 --certificates=tls")
final class ShrinkCommand implements Callable<String> {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** On a busy node, the first TLS handshake of a new JVM can take longer than a question may. */
    private static final int SILENT_ROUNDS = 3;

    @Option(names = "--keep", paramLabel = "MEMBERS", split = ",", description = "Members to keep, as in roster.cluster.members. All must be reachable.")
    private @Nullable List<String> keep;

    @Option(names = "--remove", paramLabel = "MEMBERS", split = ",", description = "Members to remove, last first. Non-members are skipped.")
    private @Nullable List<String> remove;

    @Option(names = "--certificates", paramLabel = "FOLDER", description = "A folder with tls.crt, tls.key and ca.crt of the members; none for members without TLS.")
    private @Nullable Path certificates;

    @Option(names = "--wait", paramLabel = "SECONDS", description = "How long to retry while no member can be removed. Default: 60.")
    private int wait = 60;

    @Option(names = "--if-running", arity = "0..1", fallbackValue = "true", paramLabel = "true|false", description = "Succeed if no member responds and the hosts to remove do not resolve.")
    private boolean ifRunning;

    private final PrintStream out;

    ShrinkCommand(PrintStream out) {
        this.out = out;
    }

    @Override
    public String call() throws IOException, Refused, InterruptedException {
        List<MemberAddress> staying = members("--keep", keep);
        List<MemberAddress> going = members("--remove", remove);
        if (Stream.concat(staying.stream(), going.stream()).map(MemberAddress::id).distinct().count() < staying.size()
                + going.size()) {
            throw new Refused("--keep and --remove name a member twice. Name each in one of them, once.");
        }
        Path scratch = Files.createTempDirectory("roster-shrink");
        try (MemberPort port = MemberPort.open(tls(), scratch)) {
            return shrink(new Shrinking(port, staying, going, out::println), staying);
        } finally {
            FileSystemUtils.deleteRecursively(scratch);
        }
    }

    private String shrink(Shrinking shrinking, List<MemberAddress> staying) throws Refused, InterruptedException {
        long since = System.nanoTime();
        int silent = 0;
        while (true) {
            Step step = shrinking.step();
            silent = step instanceof Step.NoCluster ? silent + 1 : 0;
            if (step instanceof Step.Done) {
                return "All members in --remove have been removed. " + staying.stream().map(MemberAddress::id).toList()
                        + " stay.";
            } else if (step instanceof Step.NoCluster && ifRunning) {
                if (silent == SILENT_ROUNDS) {
                    return "No cluster is running, so no member is removed.";
                }
            } else if (step instanceof Step.Removed) {
                since = System.nanoTime();
            } else if (System.nanoTime() - since >= Duration.ofSeconds(wait).toNanos()) {
                throw new Refused((step instanceof Step.Waits(String why) ? why : "none of " + staying + " responds")
                        + ". Members that were not removed are still in the cluster, so do not stop them.");
            }
            // Also after a removal, so that the other members learn of it.
            Thread.sleep(PAUSE);
        }
    }

    private @Nullable MemberTls tls() throws Refused {
        if (ifRunning && certificates != null && !Files.exists(certificates.resolve("tls.crt"))) {
            // The secret does not exist before the first installation. Members that run anyway will not respond.
            return null;
        }
        try {
            return certificates == null
                    ? null
                    : MemberCertificates.read(new RosterProperties.Tls(certificates.resolve("tls.crt"),
                            certificates.resolve("tls.key"), certificates.resolve("ca.crt"), null));
        } catch (StartRefusedException e) {
            throw new Refused(
                    "--certificates=" + certificates + " is not a folder with tls.crt, tls.key and ca.crt in PEM."
                            + " Give the files that the members have in roster.cluster.tls.");
        }
    }

    private static List<MemberAddress> members(String option, @Nullable List<String> given) throws Refused {
        if (given == null || given.isEmpty()) {
            throw new Refused(option + " is missing. Name members as name=host:port, separated by commas.");
        }
        try {
            return given.stream().map(MemberAddress::valueOf).toList();
        } catch (IllegalArgumentException e) {
            throw new Refused(option + ": " + e.getMessage() + ".");
        }
    }
}
