package dev.roster.server.api.config;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.SharedRelease;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.web.KnownRequests;
import dev.roster.server.web.KnownRequests.Known;
import dev.roster.server.web.RevisionHeader;
import dev.roster.server.web.Shortcut;
import dev.roster.server.web.Shortcut.QuickAnswer;
import dev.roster.server.web.Shortcut.QuickAnswer.Header;
import dev.roster.server.web.Shortcut.QuickRequest;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Fast path for repeated, identical requests for the current version of an item, served from bytes that are encoded
 * once per version. Documents with secrets and items in a gray release vary by caller, and are left to the handler.
 */
@Component
final class DocumentShortcut implements Shortcut, NamespaceMemory {

    /** Cache size in bytes: sixty of the largest documents. Beyond that, rarely used responses are evicted. */
    private static final long MAX_BYTES = 64L * 1024 * 1024;

    /** Approximate memory overhead of a cached response. */
    private static final int OVERHEAD_BYTES = 200;

    private static final byte[] NOTHING = new byte[0];

    private final GrayReleases releases;
    private final ReadFence fence;
    private final JsonMapper json;
    private final KnownRequests<ItemKey> known = new KnownRequests<>();
    private final Cache<ItemKey, Prepared> answers = Caffeine.newBuilder().executor(Runnable::run)
            .maximumWeight(MAX_BYTES)
            .weigher((ItemKey _, Prepared answer) -> OVERHEAD_BYTES + answer.body().length).build();
    private final Counter encoded;
    private final Counter shared;

    /**
     * The cached response for one version.
     *
     * @param since the revision at which the version became current
     * @param tag its entity tag; null if the response varies by caller, which leaves it to the handler
     * @param body the record, in JSON
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Prepared(long since, @Nullable String tag, byte[] body) {}

    DocumentShortcut(GrayReleases releases, ReadFence fence, JsonMapper json, MeterRegistry meters) {
        this.fence = fence;
        this.releases = releases;
        this.json = json;
        this.encoded = Counter.builder("roster.config.answers.encoded")
                .description("Document responses that had to be encoded").register(meters);
        this.shared = Counter.builder("roster.config.answers.shared")
                .description("Document responses served from the cache").register(meters);
        Gauge.builder("roster.config.answers.kept", answers,
                all -> all.policy().eviction().map(eviction -> eviction.weightedSize().orElse(0)).orElse(0L))
                .baseUnit("bytes").description("Size of the cache of document responses").register(meters);
    }

    /** Records that a request asks for the current version of an item, without client or secrets parameters. */
    void remember(HttpServletRequest request, ItemKey item) {
        known.remember(request, item);
    }

    @Override
    public @Nullable Match match(QuickRequest request) {
        Known<ItemKey> meant = known.find(request);
        return meant == null ? null : new Match(meant, caller -> find(caller, meant, request));
    }

    private @Nullable QuickAnswer find(Caller caller, Known<ItemKey> meant, QuickRequest request) {
        if (meant.linearizable()) {
            // Avoid a second read barrier: the handler passes its own.
            if (isLeftToHandler(caller, meant.meaning())) {
                return null;
            }
            fence.await(true, 0);
        }
        SharedRelease release = releases.findShared(caller, meant.meaning()).orElse(null);
        if (release == null) {
            return null;
        }
        Prepared prepared = prepared(meant.meaning(), release);
        String tag = prepared.tag();
        String seen = request.header(HttpHeaders.IF_NONE_MATCH);
        // Leave other forms of If-None-Match to the handler.
        if (tag == null || (seen != null && !seen.equals(tag))) {
            return null;
        }
        Header revision = new Header(RevisionHeader.NAME, Long.toString(release.revision()));
        Header version = new Header(HttpHeaders.ETAG, tag);
        return seen == null
                ? new QuickAnswer(meant.pattern(), HttpServletResponse.SC_OK, List.of(revision, version, Header.JSON),
                        prepared.body())
                : new QuickAnswer(meant.pattern(), HttpServletResponse.SC_NOT_MODIFIED, List.of(revision, version),
                        NOTHING);
    }

    private boolean isLeftToHandler(Caller caller, ItemKey item) {
        SharedRelease release = releases.findShared(caller, item).orElse(null);
        Prepared known = answers.getIfPresent(item);
        return release == null || (known != null && known.since() == release.since() && known.tag() == null);
    }

    private Prepared prepared(ItemKey item, SharedRelease release) {
        Prepared present = answers.getIfPresent(item);
        if (present != null && present.since() == release.since()) {
            shared.increment();
            return present;
        }
        return Objects.requireNonNull(answers.asMap().compute(item,
                (_, other) -> other != null && other.since() == release.since() ? other : encode(release)));
    }

    /** Never called concurrently for the same item. */
    private Prepared encode(SharedRelease shown) {
        Release release = shown.read();
        if (release.hasSecrets()) {
            return new Prepared(shown.since(), null, NOTHING);
        }
        encoded.increment();
        return new Prepared(shown.since(), VersionTag.of(release.entry().version()),
                json.writeValueAsBytes(ConfigRecords.item(release)));
    }

    @Override
    public void forget(NamespaceName namespace) {
        known.forget(namespace);
        answers.asMap().keySet().removeIf(item -> item.namespace().equals(namespace));
    }
}
