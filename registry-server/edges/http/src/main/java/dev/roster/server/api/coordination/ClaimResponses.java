package dev.roster.server.api.coordination;

import dev.roster.api.Page;
import dev.roster.api.coordination.Claim;
import dev.roster.api.coordination.ClaimQueue;
import dev.roster.api.coordination.ClaimRequest;
import dev.roster.api.coordination.ClaimSummary;
import dev.roster.server.api.wire.CoordinationRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.coordination.ClaimDirectory;
import dev.roster.server.coordination.ClaimDirectory.ClaimPage;
import dev.roster.server.coordination.ClaimId;
import dev.roster.server.coordination.ClaimTarget;
import dev.roster.server.coordination.ClaimTarget.ClaimKind;
import dev.roster.server.coordination.ClaimTerms;
import dev.roster.server.coordination.Claims;
import dev.roster.server.coordination.Claims.ClaimStatus;
import dev.roster.server.coordination.Claims.EndedClaim;
import dev.roster.server.coordination.ObjectName;
import dev.roster.server.coordination.OrderedClaims;
import dev.roster.server.coordination.SessionId;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.EntityTags;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RevisionHeader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Request handling that locks, elections and semaphores share. */
@Component
final class ClaimResponses {
    private final Claims claims;
    private final ClaimDirectory directory;
    private final ReadFence fence;
    private final AuditLog audit;

    ClaimResponses(Claims claims, ClaimDirectory directory, ReadFence fence, AuditLog audit) {
        this.claims = claims;
        this.directory = directory;
        this.fence = fence;
        this.audit = audit;
    }

    static ClaimTarget target(ClaimKind kind, String namespace, String name) {
        return new ClaimTarget(kind, new NamespaceName(namespace), new ObjectName(name));
    }

    /** Reads the required session id. */
    static SessionId session(@Nullable String session) {
        if (session == null) {
            throw ProblemException.invalidArgument("session", null, "the id of a session, 16 hexadecimal digits");
        }
        return new SessionId(session);
    }

    /** Claims a lock or leadership. */
    ResponseEntity<Claim> claim(Caller caller, ClaimTarget target, String claim, ClaimRequest request,
            @Nullable String wait) {
        String value = request.value();
        return claim(caller, target, claim, ClaimTerms.exclusive(session(request.session()),
                !Boolean.FALSE.equals(request.queue()), value == null ? "" : value), wait);
    }

    /** Makes a claim: 200 when it is held, 202 when the claim waits in the queue. */
    ResponseEntity<Claim> claim(Caller caller, ClaimTarget target, String claim, ClaimTerms terms,
            @Nullable String wait) {
        ClaimStatus status = claims.claim(caller, target, new ClaimId(claim), terms, WaitReader.read(wait));
        return answer(status.isHeld() ? HttpStatus.OK : HttpStatus.ACCEPTED, status);
    }

    /** Ends a claim; one of another user, or with a reason, goes to the audit log. */
    ResponseEntity<Void> end(Caller caller, ClaimTarget target, String claim, Reason why) {
        EndedClaim ended = claims.end(caller, target, new ClaimId(claim));
        if (!ended.wasOfCaller() || why.isGiven()) {
            audit.record(caller, target.kind().label() + ".break", why.addedTo(target(target, ended)), AuditLog.DONE);
        }
        return ResponseEntity.noContent().header(RevisionHeader.NAME, Long.toString(ended.revision())).build();
    }

    private static Map<String, String> target(ClaimTarget target, EndedClaim ended) {
        return Map.of("namespace", target.namespace().value(), "name", target.name().value(), "claim",
                ended.claim().id().value(), "session", ended.claim().session().value(), "owner",
                ended.claim().owner(), "fencingToken", Long.toString(ended.claim().created()));
    }

    /** Replaces the published value of a claim. */
    ResponseEntity<Claim> proclaim(Caller caller, ClaimTarget target, String claim, @Nullable String value) {
        if (value == null) {
            throw ProblemException.invalidArgument("value", null, "a string");
        }
        return answer(HttpStatus.OK, claims.proclaim(caller, target, new ClaimId(claim), value));
    }

    private static ResponseEntity<Claim> answer(HttpStatus status, ClaimStatus claim) {
        return ResponseEntity.status(status)
                .header(RevisionHeader.NAME, Long.toString(claim.line().revision()))
                .body(CoordinationRecords.claim(claim));
    }

    /** Returns the holders and waiters: immediately, or by long poll once they differ from the caller's entity tag. */
    ResponseEntity<ClaimQueue> get(Caller caller, ClaimTarget target, @Nullable String wait, @Nullable String seen,
            ReadOptions options) {
        Duration patience = WaitReader.read(wait);
        fence.await(options.linearizable(), options.minRevision());
        OrderedClaims line = claims.awaitChange(caller, target, present -> EntityTags.isNamed(seen, tag(present)),
                seen == null ? Duration.ZERO : patience);
        HttpHeaders headers = new HttpHeaders();
        headers.set(RevisionHeader.NAME, Long.toString(line.revision()));
        headers.setETag(tag(line));
        return EntityTags.isNamed(seen, tag(line))
                ? ResponseEntity.status(HttpStatus.NOT_MODIFIED).headers(headers).build()
                : ResponseEntity.ok().headers(headers).body(CoordinationRecords.queue(line));
    }

    /** Weak, because the revision in the response advances while the claims are unchanged. */
    private static String tag(OrderedClaims line) {
        CRC32C sum = new CRC32C();
        StringBuilder text = new StringBuilder().append(line.limit());
        line.claims().forEach(claim -> text.append(' ').append(claim.created()).append('.').append(claim.modified()));
        sum.update(text.toString().getBytes(StandardCharsets.UTF_8));
        long newest = line.claims().stream().mapToLong(claim -> claim.modified()).max().orElse(0);
        return "W/\"" + newest + '-' + line.claims().size() + '-' + Long.toHexString(sum.getValue()) + '"';
    }

    ResponseEntity<Page<ClaimSummary>> list(Caller caller, ClaimKind kind, String namespace, String prefix,
            PageQuery query, ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        ClaimPage.Position from = position(query.cursor());
        fence.await(options.linearizable(), from == null
                ? options.minRevision()
                : Math.max(from.revision(), options.minRevision()));
        ClaimPage page = directory.list(caller, kind, where, prefix, query.limit(), from);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(page.revision()))
                .body(new Page<>(page.revision(), page.lines().stream().map(CoordinationRecords::summary).toList(),
                        page.more()
                                ? new Cursor(page.revision(), page.lines().getLast().target().name().value()).encode()
                                : null));
    }

    static ClaimPage.@Nullable Position position(@Nullable Cursor cursor) {
        if (cursor == null) {
            return null;
        }
        try {
            return new ClaimPage.Position(cursor.revision(), new ObjectName(cursor.after()));
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument("cursor", cursor.encode(), "the nextCursor of the previous page");
        }
    }
}
