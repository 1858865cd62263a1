package dev.roster.server.api.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ExpiryNotice;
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
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/**
 * Fast path for repeated, identical lookups, served from prepared bytes while those are valid. The handler parses a
 * request the first time, and serves everything else.
 */
@Component
final class LookupShortcut implements Shortcut, NamespaceMemory {

    private static final Header GZIP = new Header(HttpHeaders.CONTENT_ENCODING, "gzip");

    private static final byte[] NOTHING = new byte[0];

    private final PreparedResponses answers;
    private final ExpiryNotice expiry;
    private final ReadFence fence;
    /** The queries of known requests, with self-preservation inactive. */
    private final KnownRequests<LookupQuery> known = new KnownRequests<>();

    LookupShortcut(PreparedResponses answers, ExpiryNotice expiry, ReadFence fence) {
        this.fence = fence;
        this.answers = answers;
        this.expiry = expiry;
    }

    /** Records the query of a request that got a prepared response. */
    void remember(HttpServletRequest request, LookupQuery question) {
        known.remember(request, question.held(false));
    }

    @Override
    public @Nullable Match match(QuickRequest request) {
        Known<LookupQuery> meant = known.find(request);
        return meant == null ? null : new Match(meant, caller -> find(caller, meant, request));
    }

    private @Nullable QuickAnswer find(Caller caller, Known<LookupQuery> meant, QuickRequest request) {
        fence.await(meant.linearizable(), 0);
        PreparedResponse answer = answers.find(caller, meant.meaning().held(expiry.isHeldBack()));
        String seen = request.header(HttpHeaders.IF_NONE_MATCH);
        boolean isKnown = answer != null && ResponseFormat.isKnown(answer, seen);
        // Leave other forms of If-None-Match to the handler.
        return answer == null || (seen != null && !isKnown)
                ? null
                : answer(meant.pattern(), answer, isKnown, request.header(HttpHeaders.ACCEPT_ENCODING));
    }

    private static QuickAnswer answer(String pattern, PreparedResponse answer, boolean isKnown,
            @Nullable String acceptEncoding) {
        Header revision = new Header(RevisionHeader.NAME, Long.toString(answer.trueAt()));
        Header tag = new Header(HttpHeaders.ETAG, answer.tag());
        if (isKnown) {
            return new QuickAnswer(pattern, HttpServletResponse.SC_NOT_MODIFIED,
                    List.of(revision, Header.VARY, tag, Header.JSON),
                    NOTHING);
        }
        return ResponseFormat.isCompressed(answer, acceptEncoding)
                ? new QuickAnswer(pattern, HttpServletResponse.SC_OK,
                        List.of(revision, Header.VARY, tag, Header.JSON, GZIP),
                        answer.gzip())
                : new QuickAnswer(pattern, HttpServletResponse.SC_OK, List.of(revision, Header.VARY, tag, Header.JSON),
                        answer.json());
    }

    @Override
    public void forget(NamespaceName namespace) {
        known.forget(namespace);
    }
}
