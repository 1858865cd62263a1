package dev.roster.server.jetty;

import dev.roster.server.web.Shortcut.QuickAnswer;
import dev.roster.server.web.Shortcut.QuickAnswer.Header;
import dev.roster.server.web.Shortcut.QuickChange;
import dev.roster.server.web.Shortcut.QuickRequest;
import dev.roster.server.web.Shortcuts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.http.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Offers requests to {@link Shortcuts} before the servlets see them. They are timed by Spring's own meter, so the first
 * request is left to Spring, which reveals the meter's tags.
 */
public final class ShortcutHandler extends Handler.Wrapper {
    private static final String METER = "http.server.requests";
    /** By name, so that the values of other headers need not be hashed. */
    private static final Map<String, HttpField> PRE_ENCODED = Shortcuts.constantHeaders().stream().collect(
            Collectors.toUnmodifiableMap(Header::name, ShortcutHandler::preEncode));

    private final Supplier<Shortcuts> shortcuts;
    private final Supplier<MeterRegistry> meters;
    private final Predicate<String> servedHost;
    private final ConcurrentHashMap<Kind, Timer> timers = new ConcurrentHashMap<>();
    private volatile @Nullable Tags tags;

    /**
     * The suppliers are called lazily, because the web server is created before their beans.
     *
     * @param servedHost the host names for which a write may take a shortcut
     */
    public ShortcutHandler(Handler rest, Supplier<Shortcuts> shortcuts, Supplier<MeterRegistry> meters,
            Predicate<String> servedHost) {
        super(rest);
        this.shortcuts = shortcuts;
        this.meters = meters;
        this.servedHost = servedHost;
    }

    private record Kind(String method, String pattern, int status) {}

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        Asked asked = new Asked(request);
        Tags model = tagsOfSpring();
        QuickAnswer answer = model == null ? null : answer(asked);
        if (model == null || answer == null) {
            return super.handle(asked.unread(), response, callback);
        }
        response.setStatus(answer.status());
        HttpFields.Mutable headers = response.getHeaders();
        for (Header header : answer.headers()) {
            headers.add(field(header));
        }
        Timer timer = timer(model, new Kind(request.getMethod(), answer.pattern(), answer.status()));
        response.write(true, ByteBuffer.wrap(answer.body()), Callback.from(callback.getInvocationType(), () -> {
            timer.record(System.nanoTime() - request.getBeginNanoTime(), TimeUnit.NANOSECONDS);
            if (asked.length() == 0) {
                callback.succeeded();
            } else {
                // A rejection precedes the body. Closing with unread bytes could lose the response.
                Content.Source.consumeAll(request, callback);
            }
        }, callback::failed));
        return true;
    }

    private static HttpField field(Header header) {
        HttpField encoded = PRE_ENCODED.get(header.name());
        return encoded != null && encoded.getValue().equals(header.value())
                ? encoded
                : new HttpField(header.name(), header.value());
    }

    private static HttpField preEncode(Header header) {
        // Jetty looks up well-known headers by their HttpHeader, which is null for all others.
        return new PreEncodedHttpField(HttpHeader.CACHE.get(header.name()), header.name(), header.value());
    }

    private @Nullable QuickAnswer answer(Asked asked) {
        Request request = asked.request;
        HttpFields headers = request.getHeaders();
        if (headers.contains(HttpHeader.TRANSFER_ENCODING) || headers.contains(HttpHeader.EXPECT)) {
            return null;
        }
        var arrival = new Shortcuts.Arrival(Request.getRemoteAddr(request), request.isSecure(), asked.method(),
                asked.path());
        if (HttpMethod.GET.is(request.getMethod())) {
            return headers.contains(HttpHeader.CONTENT_LENGTH) ? null : shortcuts.get().read(asked, arrival);
        }
        return request.getHttpURI().getQuery() == null && servedHost.test(Request.getServerName(request))
                ? shortcuts.get().change(asked, arrival)
                : null;
    }

    /** Returns the tags of Spring's meter, null until Spring has served a request. */
    private @Nullable Tags tagsOfSpring() {
        if (tags == null) {
            Timer model = meters.get().find(METER).tag("exception", "none").timer();
            if (model != null) {
                tags = Tags.of(model.getId().getTags());
            }
        }
        return tags;
    }

    private Timer timer(Tags model, Kind kind) {
        return timers.computeIfAbsent(kind, _ -> meters.get().timer(METER,
                model.and("method", kind.method, "uri", kind.pattern, "status", Integer.toString(kind.status))
                        .and(Outcome.forStatus(kind.status).asTag())));
    }

    /** A request as shortcuts see it. For one thread. */
    private static final class Asked implements QuickChange {
        private final Request request;
        /** The body or the failure to read it; null while it is unread. */
        private Content.@Nullable Chunk body;
        private @Nullable String words;

        Asked(Request request) {
            this.request = request;
        }

        @Override
        public String words() {
            if (words == null) {
                words = QuickRequest.words(request.getHeaders().get(HttpHeader.HOST), path(),
                        request.getHttpURI().getQuery());
            }
            return words;
        }

        @Override
        public List<String> headers(String name) {
            return request.getHeaders().getValuesList(name);
        }

        @Override
        public @Nullable String header(String name) {
            return request.getHeaders().get(name);
        }

        @Override
        public String method() {
            return request.getMethod();
        }

        @Override
        public String path() {
            return request.getHttpURI().getPath();
        }

        @Override
        public long length() {
            // Without a length HTTP/1.1 has no body, but HTTP/2 may.
            boolean isEmpty = request.getLength() < 0
                    && request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_1;
            return isEmpty ? 0 : request.getLength();
        }

        @Override
        public byte @Nullable [] readBody() {
            try {
                byte[] bytes = Content.Source.asInputStream(request).readNBytes((int) length());
                body = Content.Chunk.from(ByteBuffer.wrap(bytes), true);
                return bytes;
            } catch (IOException | RuntimeException e) {
                body = Content.Chunk.from(e, true);
                return null;
            }
        }

        /** Returns the request for the next handler, with the body or the read failure replayed. */
        Request unread() {
            return body == null ? request : new Request.Wrapper(request) {
                @Override
                public Content.@Nullable Chunk read() {
                    Content.Chunk next = body;
                    body = Content.Chunk.next(next);
                    return next;
                }
            };
        }
    }
}
