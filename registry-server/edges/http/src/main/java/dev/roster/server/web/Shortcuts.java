package dev.roster.server.web;

import dev.roster.server.admission.AdmissionPipeline;
import dev.roster.server.admission.AdmissionPipeline.Admission;
import dev.roster.server.admission.AuthorizationHeader;
import dev.roster.server.admission.Call;
import dev.roster.server.admission.Call.Policy;
import dev.roster.server.admission.RevisionSource;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Authenticator;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Shortcut.QuickAnswer;
import dev.roster.server.web.Shortcut.QuickAnswer.Header;
import dev.roster.server.web.Shortcut.QuickChange;
import dev.roster.server.web.Shortcut.QuickRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/**
 * Serves frequent requests without servlet filters and Spring MVC: reads by {@link Shortcut}s, writes by {@link Direct}
 * handlers. Both pass the {@link AdmissionPipeline} and get the same response as from the servlets. Thread-safe.
 */
@Component
public final class Shortcuts {
    private static final List<Header> PLAIN = list(ApiSecurity.ANSWER_HEADERS);
    private static final List<Header> SECURE = list(ApiSecurity.SECURE_ANSWER_HEADERS);

    /** A local read never waits, so it takes no quota. A linearizable one waits for its barrier. */
    private static final Policy LOCAL_READ = readPolicy(Call.Quota.NONE);
    private static final Policy LINEARIZABLE_READ = readPolicy(Call.Quota.REQUEST);

    private final List<Shortcut> shortcuts;
    private final DirectCalls calls;
    private final Authenticator authenticator;
    private final AdmissionPipeline pipeline;
    private final RequestIdFilter ids;
    private final LeavingFilter departure;
    private final RevisionSource revisions;
    private final ProblemResolver problems;
    private final ProblemWriter writer;

    Shortcuts(List<Shortcut> shortcuts, DirectCalls calls, Authenticator authenticator, AdmissionPipeline pipeline,
            RequestIdFilter ids, LeavingFilter departure, RevisionSource revisions, ProblemResolver problems,
            ProblemWriter writer) {
        this.shortcuts = List.copyOf(shortcuts);
        this.calls = calls;
        this.authenticator = authenticator;
        this.pipeline = pipeline;
        this.ids = ids;
        this.departure = departure;
        this.revisions = revisions;
        this.problems = problems;
        this.writer = writer;
    }

    /** The client's IP address, whether it uses TLS, and the method and raw path of its request. */
    public record Arrival(String address, boolean secure, String method, String path) {}

    /** Returns the headers whose values are the same in most responses. */
    public static List<Header> constantHeaders() {
        return Stream.concat(SECURE.stream(), Stream.of(Header.JSON, Header.VARY)).toList();
    }

    /** Returns the response to a read, or null to leave the request to the servlets. */
    public @Nullable QuickAnswer read(QuickRequest request, Arrival arrival) {
        for (Shortcut shortcut : shortcuts) {
            Shortcut.Match match = shortcut.match(request);
            if (match != null) {
                return read(match, request, arrival);
            }
        }
        return null;
    }

    private @Nullable QuickAnswer read(Shortcut.Match match, QuickRequest request, Arrival arrival) {
        Caller caller = caller(request, arrival.address());
        // A browser without credentials may act for another site, which BrowserRules decides.
        if (caller == null || (caller.means() == Caller.Means.NONE && !BrowserRules.isNoBrowsers(request))) {
            return null;
        }
        KnownRequests.Known<?> known = match.request();
        Call call = new Call(Call.API, known.pattern(), caller, known.namespace(),
                known.linearizable() ? LINEARIZABLE_READ : LOCAL_READ);
        return serve(call, Map.of(), request, arrival, () -> {
            try {
                return match.answer().find(caller);
            } catch (ForbiddenException e) {
                // The handler reports the reason.
                return null;
            }
        });
    }

    /** Returns the response to a write, or null to leave the request to the servlets; nothing was changed then. */
    public @Nullable QuickAnswer change(QuickChange request, Arrival arrival) {
        boolean isUsual = !departure.isLeaving() && BrowserRules.isNoBrowsers(request)
                && KnownRequests.takesJson(request);
        DirectCalls.Route direct = isUsual ? calls.find(request) : null;
        Caller caller = direct == null ? null : caller(request, arrival.address());
        if (direct == null || caller == null) {
            return null;
        }
        Call call = new Call(Call.API, direct.handler().pattern(), caller, direct.variables().get("namespace"),
                direct.handler().policy());
        return serve(call, direct.variables(), request, arrival, () -> calls.invoke(direct, caller));
    }

    private @Nullable Caller caller(QuickRequest request, String address) {
        try {
            return AdmissionPipeline.identify(authenticator,
                    AuthorizationHeader.parse(request.headers(HttpHeaders.AUTHORIZATION)), address).orElse(null);
        } catch (UnauthenticatedException e) {
            // The authentication filter reports the reason.
            return null;
        }
    }

    private @Nullable QuickAnswer serve(Call call, Map<String, String> target, QuickRequest request, Arrival arrival,
            Callable<@Nullable QuickAnswer> work) {
        String id = ids.choose(request.header(RequestIdFilter.HEADER));
        long revision = revisions.current();
        // A local read logs nothing unless it fails, and the MDC costs a map per request.
        if (call.policy().quota() != Call.Quota.NONE) {
            MDC.put(RequestIdFilter.MDC_KEY, id);
        }
        Admission admission = null;
        String outcome = null;
        try {
            admission = pipeline.admit(call);
            admission.enter(target, id);
            QuickAnswer answer = work.call();
            outcome = answer == null ? null : AuditLog.DONE;
            return answer == null ? null : whole(withRevision(answer, revision), id, arrival);
        } catch (Exception e) {
            MDC.put(RequestIdFilter.MDC_KEY, id);
            ProblemReport report = problems.report(e);
            outcome = report.kind().code();
            return whole(withRevision(writer.answer(report, e, arrival, call.operation(), id), revision), id, arrival);
        } finally {
            if (admission != null) {
                admission.close(outcome);
            }
            MDC.remove(RequestIdFilter.MDC_KEY);
        }
    }

    private static Policy readPolicy(Call.Quota quota) {
        return new Policy(Call.Kind.READ, quota, Role.READER, Call.RoleCheck.ANYWHERE, null);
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
