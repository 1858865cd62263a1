package dev.roster.server.doctor;

import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import java.net.InetAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.server.Ssl;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Runs all checks in sequence. A failed check does not stop the others, unless the settings cannot be read. */
public final class Doctor {
    private final Machine machine;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final SecureRandom random;
    private final Consumer<Environment> startCheck;

    /**
     * @param startCheck the server's startup validation of settings; throws what would prevent a start
     */
    public Doctor(Machine machine, InstantSource clock, LongSupplier nanoTime, SecureRandom random,
            Consumer<Environment> startCheck) {
        this.machine = machine;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.random = random;
        this.startCheck = startCheck;
    }

    /**
     * Runs the checks.
     *
     * @param environment variables and properties of the process; files and arguments are added to it
     * @param arguments settings as the server takes them: {@code --name=value}
     * @param access null if no member is to be asked
     */
    public Report examine(ConfigurableEnvironment environment, List<String> arguments, @Nullable MemberAccess access) {
        List<Finding> findings = new ArrayList<>();
        new SettingsCheck(environment, startCheck).read(arguments, findings::add)
                .ifPresent(settings -> findings.addAll(examine(settings, access)));
        return new Report(findings);
    }

    private List<Finding> examine(ServerSettings settings, @Nullable MemberAccess access) {
        MachineCheck own = new MachineCheck(machine, settings);
        DataCheck data = new DataCheck(settings);
        boolean memberRuns = data.isInUse();
        PortCheck ports = new PortCheck(settings, memberRuns);

        List<Finding> findings = new ArrayList<>();
        findings.add(own.versions(clock.instant()));
        findings.add(own.memory());
        own.openFiles().ifPresent(findings::add);
        findings.addAll(data.findings(machine.user(), memberRuns, new DiskSpeed(nanoTime)));
        findings.add(own.clock(clock.instant(), data.lastWritten()));
        findings.addAll(ports.own());
        findings.addAll(ports.others());
        findings.addAll(new CertificateCheck(settings, clock.instant(), random).findings());
        findings.addAll(members(settings, memberRuns, access));
        return findings;
    }

    private List<Finding> members(ServerSettings settings, boolean memberRuns, @Nullable MemberAccess access) {
        if (access == null) {
            return List.of(Finding.skipped("members", "none was asked for its version, room and clock",
                    "Give credentials: --password-file or --token-file."));
        }
        if (access.urls().isEmpty() && !(memberRuns && settings.web().port() > 0)) {
            return List.of(Finding.skipped("members", "none runs with this data directory on a known port",
                    "Name some with --url."));
        }
        return new MemberCheck(access, clock, time -> LockSupport.parkNanos(time.toNanos()))
                .ask(access.urls().isEmpty() ? List.of(ownUrl(settings)) : access.urls());
    }

    /** With TLS, uses this member's host name in the cluster, which is the likeliest to be in its certificate. */
    private static URI ownUrl(ServerSettings settings) {
        boolean tls = Ssl.isEnabled(settings.web().ssl());
        RosterProperties.Cluster cluster = settings.roster().cluster();
        InetAddress address = settings.web().address();
        String host = address == null || address.isAnyLocalAddress() ? "localhost" : address.getHostAddress();
        if (tls) {
            host = cluster.members().stream().filter(member -> member.id().equals(cluster.member()))
                    .map(MemberAddress::host).filter(name -> !name.contains("_")).findFirst().orElse(host);
        }
        return URI.create((tls ? "https://" : "http://")
                + new MemberAddress(cluster.member(), host, settings.web().port()).address());
    }
}
