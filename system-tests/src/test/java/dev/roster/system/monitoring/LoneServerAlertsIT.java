package dev.roster.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector.Argument;
import com.sun.jdi.request.EventRequest;
import dev.roster.api.security.Role;
import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Causes that take long and need no cluster. Hold times are divided by {@link Rules#FASTER}. */
@EnabledIfSystemProperty(named = Provokes.LONG, matches = "true")
@TestMethodOrder(OrderAnnotation.class)
@Tag("long")
class LoneServerAlertsIT {

    @TempDir
    private static Path directory;
    private static RosterProcessBuilder settings;
    private static RosterProcess server;
    private static Calls admin;
    private static Prometheus prometheus;

    private final AtomicInteger published = new AtomicInteger();

    @BeforeAll
    static void start() throws IOException {
        Tools.require("prometheus");
        settings = RosterProcess.builder();
        server = settings.build().start().awaitReady();
        admin = new Calls(server.issueToken(Role.ADMIN));
        prometheus = new Prometheus(directory.resolve("prometheus"), admin.token(), List.of(server));
        prometheus.evaluate(Rules.faster());
    }

    @AfterEach
    void keptItsWord(TestInfo test) {
        prometheus.assertSawWhatIsClaimedBy(test);
    }

    @AfterAll
    static void end() {
        if (server != null) {
            server.close();
        }
        if (prometheus != null) {
            prometheus.close();
            admin.close();
        }
    }

    /** First, since the rule takes the mean of five minutes. */
    @Test
    @Order(1)
    @Provokes("RosterDiskSlow")
    void eachSyncTakesHalfASecond() throws IOException {
        Process brake = new ProcessBuilder(Tools.require("strace").toString(), "-f", "-qq", "-o",
                directory.resolve("trace").toString(),
                "-e", "trace=fsync,fdatasync", "-e", "inject=fsync,fdatasync:delay_exit=500ms", "-p",
                Long.toString(server.pid()))
                .inheritIO().start();
        try {
            prometheus.awaitFiring("RosterDiskSlow", server,
                    () -> admin.publish(server.address(), "slow-" + published.incrementAndGet(), "x"));
        } finally {
            brake.destroy();
            brake.onExit().join();
        }
    }

    @Test
    @Order(2)
    @Provokes("RosterAuditUnsent")
    void nobodyListensWhereTheAuditLogIsSent() {
        restart("roster.audit.syslog.receiver=tcp://127.0.0.1:" + FreePorts.next());

        prometheus.awaitFiring("RosterAuditUnsent", server, () -> Calls.sideBySide(Collections.nCopies(16, () -> {
            for (int i = 0; i < 100; i++) {
                admin.publish(server.address(), "audited-" + published.incrementAndGet(), "x");
            }
        })));
    }

    /** Nothing that callers can send makes the thread hang that applies the log, so a debugger holds it. */
    @Test
    @Order(3)
    @Provokes("RosterNothingApplied")
    void theThreadThatAppliesHangs() throws Exception {
        int port = FreePorts.next();
        settings.jvmOptions("-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port);
        restart();
        VirtualMachine debugged = attach(port);
        try {
            EventRequest breakpoint = debugged.eventRequestManager().createBreakpointRequest(debugged
                    .classesByName("dev.roster.server.store.raft.snapshot.StoreService").getFirst()
                    .methodsByName("apply")
                    .getFirst().location());
            breakpoint.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
            breakpoint.enable();
            assertThat(admin.publish(server.address(), "never-applied", "x")).isGreaterThanOrEqualTo(500);

            prometheus.awaitFiring("RosterNothingApplied", server);
        } finally {
            debugged.dispose();
        }
    }

    private static VirtualMachine attach(int port) throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().equals("com.sun.jdi.SocketAttach")).findFirst().orElseThrow();
        Map<String, Argument> arguments = connector.defaultArguments();
        Objects.requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
        Objects.requireNonNull(arguments.get("port")).setValue(Integer.toString(port));
        return connector.attach(arguments);
    }

    @Test
    @Order(4)
    @Provokes("RosterMemberRestarts")
    void itIsKilledAgainAndAgain() {
        prometheus.awaitFiring("RosterMemberRestarts", server, () -> {
            if (prometheus.now("changes(process_start_time_seconds[30m]) >= 3").isEmpty()) {
                restart();
            }
        });
    }

    private static void restart(String... properties) {
        server.kill();
        server.start(properties).awaitReady();
        prometheus.awaitEvaluation();
    }
}
