package dev.roster.system.registry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * What a package manager and systemd do for members: it restarts one with another program when a command says so, and starts
 * again whom it has killed. A kill hits any member, also one that starts, and also while another one is away.
 */
public final class Supervisor implements AutoCloseable {

    /** About as long as three members take to restart. */
    private static final Duration KILLS_WITHIN = Duration.ofSeconds(40);

    private final RosterCluster cluster;
    private final List<RosterProcessBuilder> settings;
    private final Random random;
    private final HttpServer commands = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0);
    private final ScheduledExecutorService killer = Executors.newSingleThreadScheduledExecutor();
    private final List<Future<?>> kills = new ArrayList<>();
    private UnaryOperator<RosterProcessBuilder> program = UnaryOperator.identity();
    private int killsToPlan;

    public Supervisor(RosterCluster cluster, List<RosterProcessBuilder> settings, Random random) throws IOException {
        this.cluster = cluster;
        this.settings = settings;
        this.random = random;
        commands.createContext("/", this::restart);
        commands.start();
    }

    public String restartCommand() {
        return "curl -fsS -X POST http://127.0.0.1:" + commands.getAddress().getPort() + "/{member}";
    }

    /** Says what members run after their next restart by command, and how many kills follow the first of those. */
    public synchronized void install(UnaryOperator<RosterProcessBuilder> next, int killCount) {
        program = next;
        killsToPlan = killCount;
    }

    private synchronized void restart(HttpExchange exchange) throws IOException {
        try (exchange) {
            RosterProcess member = cluster.member(exchange.getRequestURI().getPath().substring(1));
            member.stop();
            program.apply(settings.get(cluster.members().indexOf(member)));
            member.start();
            for (; killsToPlan > 0; killsToPlan--) {
                RosterProcess victim = cluster.members().get(random.nextInt(settings.size()));
                kills.add(killer.schedule(() -> kill(victim), random.nextLong(KILLS_WITHIN.toMillis()),
                        TimeUnit.MILLISECONDS));
            }
            exchange.sendResponseHeaders(204, -1);
        }
    }

    private synchronized void kill(RosterProcess victim) {
        System.out.println("Killing " + cluster.id(victim) + "; ready are "
                + cluster.members().stream().filter(RosterProcess::isReady).map(cluster::id).toList());
        victim.kill();
        victim.start();
    }

    /** Waits until all kills are over and all members ready. */
    public void awaitCalm() throws Exception {
        List<Future<?>> planned;
        synchronized (this) {
            planned = List.copyOf(kills);
        }
        for (Future<?> kill : planned) {
            kill.get();
        }
        cluster.members().forEach(RosterProcess::awaitReady);
    }

    @Override
    public void close() {
        commands.stop(0);
        killer.shutdownNow();
        killer.close();
    }
}
