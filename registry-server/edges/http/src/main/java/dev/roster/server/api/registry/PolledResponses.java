package dev.roster.server.api.registry;

import dev.roster.server.api.registry.PreparedResponses.Fresh;
import dev.roster.server.cluster.ExpiryNotice;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Serves lookups from prepared bytes: immediately, or by long poll once they differ from the caller's copy. */
@Component
final class PolledResponses {
    private final PreparedResponses answers;
    private final LongPoll poll;
    private final ExpiryNotice expiry;
    private final LookupShortcut shortcut;
    private final InstantSource clock;

    PolledResponses(PreparedResponses answers, LongPoll poll, ExpiryNotice expiry, LookupShortcut shortcut,
            InstantSource clock) {
        this.answers = answers;
        this.shortcut = shortcut;
        this.poll = poll;
        this.expiry = expiry;
        this.clock = clock;
    }

    /** Computes a response. */
    @FunctionalInterface
    interface Reader {

        /** Reads the current state, given whether self-preservation is active. */
        Fresh read(boolean held);
    }

    /**
     * Returns the response to a request.
     *
     * @param how what the response depends on besides the service
     * @param patience how long to wait if If-None-Match shows that the caller has the current response
     */
    ResponseEntity<byte[]> answer(Caller caller, ServiceKey service, Object how, Duration patience,
            HttpServletRequest request, Reader reader) {
        Instant deadline = clock.instant().plus(patience);
        LookupQuery question = new LookupQuery(service, how, false);
        PreparedResponse answer = prepared(caller, question, reader);
        shortcut.remember(request, question);
        Duration left = patience;
        while (left.isPositive() && ResponseFormat.isKnown(answer, request.getHeader(HttpHeaders.IF_NONE_MATCH))) {
            Instant changesAt = answer.changesAt();
            Duration untilChange = changesAt == null ? left : Duration.between(clock.instant(), changesAt);
            poll.await(caller, service, answer.trueAt(), untilChange.compareTo(left) < 0 ? untilChange : left);
            answer = prepared(caller, question, reader);
            left = Thread.currentThread().isInterrupted() || !poll.isRunning()
                    ? Duration.ZERO
                    : Duration.between(clock.instant(), deadline);
        }
        return response(answer, request.getHeader(HttpHeaders.ACCEPT_ENCODING));
    }

    private PreparedResponse prepared(Caller caller, LookupQuery question, Reader reader) {
        boolean held = expiry.isHeldBack();
        return answers.get(caller, question.held(held), () -> reader.read(held));
    }

    private static ResponseEntity<byte[]> response(PreparedResponse answer, @Nullable String accepted) {
        ResponseEntity.BodyBuilder response = ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(answer.trueAt()))
                .header(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING)
                .contentType(MediaType.APPLICATION_JSON)
                .eTag(answer.tag());
        return ResponseFormat.isCompressed(answer, accepted)
                ? response.header(HttpHeaders.CONTENT_ENCODING, "gzip").body(answer.gzip())
                : response.body(answer.json());
    }
}
