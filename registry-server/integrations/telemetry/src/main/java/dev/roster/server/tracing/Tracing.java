package dev.roster.server.tracing;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.NewVersion;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates and exports the traces of publications. From one thread, call {@link #round} a few times a second and
 * {@link #stop} last. No OpenTelemetry type appears here, since Spring inspects this class even when tracing is off.
 */
public final class Tracing {
    /** Maximum number of waves whose trace is being looked up. */
    private static final int MAX_ASKED = 200;
    /** How long a member that stops waits for the collector. */
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    /**
     * The tracing settings.
     *
     * @param endpoint where spans are posted, with the whole path
     * @param headers supplies the headers for each request
     * @param sampling share of the publications that are traced when their caller has not decided it
     * @param tls null for the JDK's trust store
     */
    public record Settings(URI endpoint, Supplier<Map<String, String>> headers, double sampling, String serviceName,
            @Nullable Tls tls) {}

    /** TLS settings for the collector: trust and client certificate. */
    public record Tls(SSLContext context, X509TrustManager trust) {}

    private record Asked(Readers.Wave wave, CompletableFuture<Optional<Origin>> origin) {}

    private final Commits commits;
    private final Publications publications;
    private final ClusterView cluster;
    private final Origins origins;
    private final Spans spans;
    private final List<Asked> asked = new ArrayList<>();

    public Tracing(Settings settings, Commits commits, Publications publications, ClusterView cluster, Peers peers,
            MeterRegistry meters) {
        this.commits = commits;
        this.publications = publications;
        this.cluster = cluster;
        this.origins = new Origins(peers);
        this.spans = new Spans(settings, peers.self(), meters);
    }

    /** Creates the spans of finished work. Never blocks. */
    public void round() {
        round(false);
    }

    /** Also creates the spans of unfinished work, and exports them. */
    public void stop() {
        round(true);
        spans.close(FAREWELL);
    }

    private void round(boolean last) {
        ClusterState state = cluster.state();
        String id = state.cluster();
        if (id == null || !(state.caughtUp() || last)) {
            return;
        }
        Instant now = commits.now();
        for (Commits.Commit commit : commits.takeComplete(last)) {
            List<NewVersion> versions = publications.versions(commit.revision());
            if (!versions.isEmpty()) {
                origins.put(commit.revision(), spans.commit(id, commit, versions, now));
            }
        }
        publications.takeWaves(MAX_ASKED - asked.size(), last)
                .forEach(wave -> asked.add(new Asked(wave, origins.find(wave.revision()))));
        asked.removeIf(one -> {
            if (!last && !one.origin().isDone()) {
                return false;
            }
            long revision = one.wave().revision();
            Origin origin = one.origin().join().orElseGet(() -> spans.assumed(id, revision, now));
            if (origin.isTraced()) {
                spans.deliver(origin, one.wave());
            }
            return true;
        });
    }
}
