package dev.roster.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.HttpServer;
import dev.roster.server.lifecycle.CarrierWatchdog;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the controller with the settings in its environment. */
public final class ControllerMain {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerMain.class);
    private static final int REPORT_SECONDS = 3;
    /** A transfer holds several copies of up to 1 MiB, each six times as large at worst while it is JSON. */
    private static final int TRANSFERS = 2;

    private ControllerMain() {}

    /** Runs until the process is stopped, or exits with 2 if the settings are unusable. */
    public static void main(String[] arguments) {
        CarrierWatchdog.start();
        try {
            run(Settings.parse(System.getenv(Settings.VARIABLE)),
                    requireNonNullElse(System.getenv("POD_NAME"), UUID.randomUUID().toString()));
        } catch (RuntimeException | IOException | GeneralSecurityException e) {
            LOG.error("The controller cannot run: {}", e.toString());
            System.exit(2);
        }
    }

    private static void run(Settings settings, String replica) throws IOException, GeneralSecurityException {
        InstantSource clock = InstantSource.system();
        ThreadFactory threads = Thread.ofVirtual().factory();
        Clients clients = new Clients(settings);
        Problems problems = new Problems(clock);
        var timer = new ScheduledThreadPoolExecutor(1);
        timer.setRemoveOnCancelPolicy(true);
        Deadlines deadlines = new Deadlines(
                (delay, task) -> timer.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS));
        Semaphore transfers = new Semaphore(TRANSFERS, true);
        Function<String, NamespaceSync> sync = namespace -> NamespaceSync.start(new SyncContext(clients, namespace,
                new Ownership(settings.cluster()), new Problems(clock), deadlines, transfers, threads),
                settings, clock, InetAddress::getAllByName);
        Leadership leadership = new Leadership(clients.kubernetes(), settings, replica, problems,
                () -> settings.rosterNamespaces().stream().map(sync).toList());
        FormerNamespaces former = new FormerNamespaces(clients.roster(), settings, problems, deadlines);
        StatusReporter status = new StatusReporter(clients, settings, replica, leadership, problems, deadlines, former);
        serveMetrics(settings.listen(), status, threads);
        for (Runnable task : List.<Runnable>of(status::report, () -> former.clean(leadership.isLeading()))) {
            var _ = Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(task, 0, REPORT_SECONDS,
                    TimeUnit.SECONDS);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(leadership::close));
        LOG.info("Controller of cluster {} for the namespaces {}", settings.cluster(), settings.namespaces().keySet());
        leadership.run();
    }

    /** Also serves as the probe. It depends on neither side, since a restart would not end an outage. */
    private static void serveMetrics(URI listen, StatusReporter status, ThreadFactory threads) throws IOException {
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        status.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        HttpServer server = HttpServer.create(new InetSocketAddress(listen.getHost(), listen.getPort()), 0);
        server.createContext("/metrics", exchange -> {
            try (exchange) {
                byte[] body = registry.scrape().getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.setExecutor(Executors.newThreadPerTaskExecutor(threads));
        server.start();
    }
}
