package dev.roster.system.starter;

import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.GrayStep;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;

/** Instances of the application {@code kiosk}, and 50 requests a second that go to chosen addresses in turn. */
final class Kiosks implements AutoCloseable {
    static final ConditionFactory SOON = await().atMost(Application.PATIENCE).pollInterval(Duration.ofMillis(200))
            .ignoreExceptions();
    static final String FLAGS = "roster.flags.kiosk";

    final CallChain chain;
    final RosterClient client;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private final AtomicInteger succeeded = new AtomicInteger();
    private volatile List<Application> targets = List.of();
    private volatile long lastFailure = System.nanoTime();
    private int texts;

    Kiosks(RosterProcess server, RosterClient client, BootLine line, Path directory) {
        this.client = client;
        this.chain = new CallChain(server, "default", line, directory, "--logging.level.org.apache.catalina=off",
                "--logging.level.org.springframework.web=error").traced();
        client.configs().create("kiosk", document("kiosk", "none"));
        client.configs().create(FLAGS, document(FLAGS, "none"));
        Future<?> unused = timer.scheduleAtFixedRate(this::send, 0, 20, TimeUnit.MILLISECONDS);
    }

    private void send() {
        List<Application> current = targets;
        if (!current.isEmpty()) {
            URI uri = URI.create("http://" + current.get(sent.getAndIncrement() % current.size()).id() + "/buy");
            Future<?> unused = http
                    .sendAsync(HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(4)).build(),
                            HttpResponse.BodyHandlers.discarding())
                    .whenComplete((response, failure) -> {
                        if (failure == null && response.statusCode() == 200) {
                            succeeded.incrementAndGet();
                        } else {
                            lastFailure = System.nanoTime();
                            failed.incrementAndGet();
                        }
                    });
        }
    }

    /** Sends the requests to these from now on, and waits until so many in a row have succeeded. */
    void sendTo(int requests, Application... applications) {
        targets = List.of(applications);
        AtomicInteger failures = new AtomicInteger(-1);
        SOON.until(() -> {
            int now = failed.get();
            if (failures.getAndSet(now) != now) {
                succeeded.set(0);
            }
            return succeeded.get() >= requests;
        });
    }

    /** Returns the {@link System#nanoTime} of the last failed request. */
    long lastFailure() {
        return lastFailure;
    }

    int failed() {
        return failed.get();
    }

    /** Returns a text with a fault, which differs from all earlier ones. */
    PublishRequest document(String item, String fault) {
        return item.equals(FLAGS)
                ? new PublishRequest(ConfigFormat.JSON,
                        """
                        {"flags": {"fault": {"state": "ENABLED", "variants": {"v%d": "%s"}, "defaultVariant": "v%1$d"}}}"""
                                .formatted(texts++, fault),
                        null)
                : new PublishRequest(ConfigFormat.PROPERTIES, "kiosk.fault=" + fault + "\n# " + texts++, null);
    }

    long version(String item) {
        return client.configs().find(item).orElseThrow().version();
    }

    /** Starts a gray release for one instance, and returns what reads its state. */
    Callable<GrayRelease> gray(String item, String fault, Application instance, Duration bake) {
        PublishRequest text = document(item, fault);
        String path = "/namespaces/default/configs/" + item + "/gray-releases";
        long version = client.api()
                .ask(ApiCall.post(path).replacing(version(item)).body(new GrayReleaseRequest(null, text.format(),
                        text.content(), null, List.of(new GrayStep(List.of(instance.id()), null, null, null, bake)),
                        null, null, null, null)),
                        GrayRelease.class)
                .version();
        return () -> client.api().ask(ApiCall.get(path + "/" + version), GrayRelease.class);
    }

    static GrayRelease ended(Callable<GrayRelease> release) {
        return SOON.until(release, one -> one.status() != GrayRelease.Status.RUNNING);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        http.shutdownNow();
        chain.close();
    }
}
