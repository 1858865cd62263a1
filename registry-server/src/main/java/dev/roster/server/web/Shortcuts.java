package dev.roster.server.web;

import dev.roster.server.admission.AuthorizationHeader;
import dev.roster.server.admission.ConcurrencyLimits;
import dev.roster.server.admission.RevisionSource;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Authenticator;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.TokenUses;
import dev.roster.server.web.Shortcut.QuickAnswer;
import dev.roster.server.web.Shortcut.QuickAnswer.Header;
import dev.roster.server.web.Shortcut.QuickChange;
import dev.roster.server.web.Shortcut.QuickRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/**
 * The short way of frequent requests, past filters and dispatch: reads are answered by {@link Shortcut}s, changes by {@link Direct}
 * handlers. It is for callers who are known at once, and gives the answers of the long way. May be used by any thread.
 */
@Component
public final class Shortcuts {
    private static final List<Header> PLAIN = list(ApiSecurity.ANSWER_HEADERS);
    private static final List<Header> SECURE = list(ApiSecurity.SECURE_ANSWER_HEADERS);

    private final List<Shortcut> shortcuts;
    private final DirectCalls calls;
    private final Authenticator authenticator;
    private final TokenUses uses;
    private final RequestIdFilter ids;
    private final LeavingFilter departure;
    private final RevisionSource revisions;
    private final ConcurrencyLimits concurrency;
    private final AuditLog audit;
    private final ProblemResolver problems;
    private final ProblemWriter writer;

    Shortcuts(List<Shortcut> shortcuts, DirectCalls calls, Authenticator authenticator, TokenUses uses,
            RequestIdFilter ids, LeavingFilter departure, RevisionSource revisions, ConcurrencyLimits concurrency,
            AuditLog audit,
            ProblemResolver problems, ProblemWriter writer) {
        this.shortcuts = List.copyOf(shortcuts);
        this.calls = calls;
        this.authenticator = authenticator;
        this.uses = uses;
        this.ids = ids;
        this.departure = departure;
        this.revisions = revisions;
        this.concurrency = concurrency;
        this.audit = audit;
        this.problems = problems;
        this.writer = writer;
    }

    /**
     * Where a request comes from, and what it is.
     *
     * @param address IP address of the sender
     * @param secure whether it came by TLS
     * @param path as it was sent
     */
    public record Arrival(String address, boolean secure, String method, String path) {}

    /** Returns the whole answer to a read, null to leave it to filters and handlers. */
    public @Nullable QuickAnswer read(QuickRequest request, Arrival arrival) {
        for (Shortcut shortcut : shortcuts) {
            Shortcut.Match match = shortcut.match(request);
            if (match != null) {
                Caller caller = caller(request, arrival.address()).orElse(null);
                return caller == null || !mayTakeIt(caller, request) ? null : read(match, caller, request, arrival);
            }
        }
        return null;
    }

    /** Whoever shows nothing may be a page of another site, which a filter refuses. */
    private static boolean mayTakeIt(Caller caller, QuickRequest request) {
        return caller.means() != Caller.Means.NONE || BrowserRules.isNoBrowsers(request);
    }

    private @Nullable QuickAnswer read(Shortcut.Match match, Caller caller, QuickRequest request, Arrival arrival) {
        String id = ids.choose(request.header(RequestIdFilter.HEADER));
        KnownRequests.Known<?> known = match.request();
        QuickAnswer answer = known.linearizable()
                ? withinShares(new Attempt(arrival, known.pattern(), known.namespace(), caller, id),
                        () -> find(match, caller))
                : find(match, caller);
        return answer == null ? null : whole(answer, id, arrival);
    }

    private @Nullable QuickAnswer find(Shortcut.Match match, Caller caller) {
        try {
            String namespace = match.request().namespace();
            if (namespace != null && (match.request().linearizable() || caller.token() != null)) {
                NamespaceName where = new NamespaceName(namespace);
                caller.requireSomewhere(Role.READER, where, null);
                uses.note(caller, Role.READER, where);
            }
            return match.answer().find(caller);
        } catch (ForbiddenException e) {
            // The handler tells the caller why.
            return null;
        }
    }

    /** Makes a change and returns the whole answer; null leaves it to filters and handlers, and nothing was changed then. */
    public @Nullable QuickAnswer change(QuickChange request, Arrival arrival) {
        boolean isUsual = !departure.isLeaving() && BrowserRules.isNoBrowsers(request)
                && KnownRequests.takesJson(request);
        DirectCalls.Call call = isUsual ? calls.find(request) : null;
        Caller caller = call == null ? null : caller(request, arrival.address()).orElse(null);
        if (call == null || caller == null) {
            return null;
        }
        String id = ids.choose(request.header(RequestIdFilter.HEADER));
        QuickAnswer answer = withinShares(
                new Attempt(arrival, call.handler().pattern(), call.variables().get("namespace"), caller, id),
                () -> calls.make(call, caller));
        return answer == null ? null : whole(answer, id, arrival);
    }

    private Optional<Caller> caller(QuickRequest request, String address) {
        List<String> shown = request.headers(HttpHeaders.AUTHORIZATION);
        try {
            return switch (shown.size()) {
                case 0 -> authenticator.withoutCredentials(address);
                case 1 -> authenticator.known(AuthorizationHeader.parse(shown.getFirst()), address);
                default -> Optional.empty();
            };
        } catch (UnauthenticatedException e) {
            // The filter tells the caller why.
            return Optional.empty();
        }
    }

    /** A request that may wait or fail. */
    private record Attempt(Arrival arrival, String pattern, @Nullable String namespace, Caller caller, String id) {}

    /** Counts a request against the shares of caller and namespace, answers its failure, and records what it has begun to do. */
    private @Nullable QuickAnswer withinShares(Attempt attempt, Callable<@Nullable QuickAnswer> work) {
        long revision = revisions.current();
        MDC.put(RequestIdFilter.MDC_KEY, attempt.id());
        Runnable taken = () -> {};
        try {
            taken = concurrency.takeRequest(attempt.caller(), attempt.namespace());
            QuickAnswer answer = work.call();
            if (answer == null) {
                return null;
            }
            AuditContext.current().ifPresent(act -> audit.record(act, AuditLog.DONE));
            return withRevision(answer, revision);
        } catch (Exception e) {
            ProblemReport report = problems.report(e);
            AuditContext.current().ifPresent(act -> audit.record(act, report.kind().code()));
            return withRevision(writer.answer(report, e, attempt.arrival(), attempt.pattern(), attempt.id()), revision);
        } finally {
            taken.run();
            AuditContext.end();
            MDC.remove(RequestIdFilter.MDC_KEY);
        }
    }

    private static QuickAnswer withRevision(QuickAnswer answer, long revision) {
        if (answer.has(RevisionHeader.NAME)) {
            return answer;
        }
        List<Header> headers = new ArrayList<>(answer.headers());
        headers.add(new Header(RevisionHeader.NAME, Long.toString(revision)));
        return new QuickAnswer(answer.pattern(), answer.status(), headers, answer.body());
    }

    private static QuickAnswer whole(QuickAnswer answer, String id, Arrival arrival) {
        List<Header> usual = arrival.secure() ? SECURE : PLAIN;
        List<Header> headers = new ArrayList<>(1 + answer.headers().size() + usual.size());
        headers.add(new Header(RequestIdFilter.HEADER, id));
        headers.addAll(answer.headers());
        for (Header header : usual) {
            if (!answer.has(header.name())) {
                headers.add(header);
            }
        }
        return new QuickAnswer(answer.pattern(), answer.status(), headers, answer.body());
    }

    private static List<Header> list(Map<String, String> headers) {
        return headers.entrySet().stream().map(header -> new Header(header.getKey(), header.getValue())).toList();
    }
}
