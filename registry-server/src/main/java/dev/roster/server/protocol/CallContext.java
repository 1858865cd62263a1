package dev.roster.server.protocol;

import dev.roster.server.admission.CallerQuota;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.problem.ProblemTable;
import dev.roster.server.protocol.CallerCache.Known;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Role;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call on its way through a {@link CallPipeline}. Its steps follow one another, each perhaps on another thread, and every way leads to
 * {@link #finish} exactly once. Whoever ends it from outside touches only the result, so there is no lock.
 */
final class CallContext<T> {

    private final CallPipeline gate;
    private final CallPipelines.Parts parts;
    private final CallPipeline.Scope scope;
    private final Operation operation;
    private final Peer peer;
    private final Supplier<Map<String, String>> target;
    private final Function<Caller, CompletableFuture<T>> work;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final long beganNanos;

    /** Whose share is taken. */
    private @Nullable String holder;
    private @Nullable Runnable namespaceShare;
    private @Nullable Runnable bodyMemory;

    /** For whom the work has begun. */
    private @Nullable Caller served;
    private AuditContext.@Nullable Act act;

    CallContext(CallPipeline gate, CallPipelines.Parts parts, CallPipeline.Scope scope, Operation operation, Peer peer,
            Supplier<Map<String, String>> target,
            Function<Caller, CompletableFuture<T>> work) {
        this.gate = gate;
        this.parts = parts;
        this.scope = scope;
        this.operation = operation;
        this.peer = peer;
        this.target = target;
        this.work = work;
        this.beganNanos = nowNanos();
    }

    CompletableFuture<T> begin(@Nullable Credentials credentials) {
        step(() -> identify(credentials));
        return result;
    }

    /** Ends a lasting call, on the thread of its peer. */
    void end(RuntimeException reason) {
        peer.executor().execute(() -> result.completeExceptionally(reason));
    }

    private void step(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            // The edge of the call: whatever it is, shares are given back and the client is told.
            finish(null, e);
        }
    }

    private void identify(@Nullable Credentials credentials) {
        Optional<Known> known = parts.callers().find(peer, credentials,
                scope.admitsAnonymous() ? scope.namespace() : gate.namespace());
        if (known.isPresent()) {
            admit(known.get(), credentials);
        } else if (credentials != null) {
            check(credentials);
        } else if (operation.isOpen()) {
            enter(nobody());
        } else {
            throw new UnauthenticatedException("Valid credentials are needed");
        }
    }

    /** Until they are known, all at one address have one share. A request stays in memory meanwhile, even if its client goes. */
    private void check(Credentials shown) {
        String stranger = "(unknown) at " + peer.address();
        takeShare(stranger);
        bodyMemory = parts.bodies().take(stranger, peer.requestBytes());
        gate.onOwnThread(() -> step(() -> {
            Known checked = parts.callers().authenticate(peer, shown);
            giveShare();
            peer.executor().execute(() -> step(() -> admit(checked, shown)));
        }));
    }

    private Known nobody() {
        return new Known(AnonymousAccess.nobody(peer.address()), 0);
    }

    /** A browser adds its address, its certificate and a password that was once typed to whatever a page sends, but no token. */
    private void admit(Known known, @Nullable Credentials shown) {
        Caller.Means means = known.caller().means();
        boolean byToken = means == Caller.Means.TOKEN
                || (shown instanceof Credentials.Bearer && means != Caller.Means.NONE);
        if (byToken || !peer.mayBeWebPage()) {
            enter(known);
        } else if (operation.isOpen()) {
            enter(nobody());
        } else {
            throw new ProblemException(ProblemReport.of(ProblemKind.CROSS_SITE_REQUEST,
                    "A web page may have made this request, so it needs a token"));
        }
    }

    private void enter(Known known) {
        Caller caller = known.caller();
        if (operation.trace() == Operation.Trace.READ && !operation.isOpen()) {
            parts.catchUp().require();
        }
        takeShare(known.holder());
        if (operation.isLasting()) {
            namespaceShare = parts.concurrency().namespaceStreams().take(scope.namespace());
            parts.lasting().add(this, caller);
        } else if (!operation.isOpen()) {
            namespaceShare = parts.concurrency().namespaceRequests().take(scope.namespace());
        }
        if (operation.isBlocking()) {
            gate.onOwnThread(() -> step(() -> serve(caller)));
        } else {
            serve(caller);
        }
    }

    private void serve(Caller caller) {
        if (result.isDone()) {
            throw new CancellationException();
        }
        served = caller;
        CompletableFuture<T> working = beginWork(caller);
        noteUse(caller);
        if (operation.isLasting()) {
            var _ = result.handle((_, failure) -> failure != null && working.completeExceptionally(failure));
        }
        var _ = working.whenComplete(this::finish);
    }

    private CompletableFuture<T> beginWork(Caller caller) {
        if (operation.trace() == Operation.Trace.READ) {
            return work.apply(caller);
        }
        if (!parts.audit().hasOwnEntry(caller, operation)) {
            return AuditContext.outside(() -> work.apply(caller));
        }
        act = new AuditContext.Act(caller, operation.action(), gate.target(target.get()), null);
        return AuditContext.during(act, () -> work.apply(caller));
    }

    private void noteUse(Caller caller) {
        if (caller.token() != null && caller.rights().allowSomewhere(operation.role(), scope.namespace(), null)) {
            parts.uses().note(caller, operation.role(), operation.role() == Role.ADMIN ? null : scope.namespace());
        }
    }

    /** Shares are given back before the client hears of it, which may call again at once. */
    private void finish(@Nullable T value, @Nullable Throwable thrown) {
        Throwable failure = thrown == null ? null : ProblemTable.unwrap(thrown);
        giveShare();
        if (namespaceShare != null) {
            namespaceShare.run();
        }
        if (operation.isLasting()) {
            parts.lasting().remove(this);
        }
        try {
            tell(outcome(failure));
        } finally {
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        }
    }

    private String outcome(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> AuditLog.DONE;
            case CancellationException _ -> "cancelled";
            default -> parts.problems().find(failure).map(problem -> problem.kind().code()).orElse("failed");
        };
    }

    private void tell(String outcome) {
        gate.measure(operation, outcome, nowNanos() - beganNanos);
        if (act != null) {
            parts.audit().tell(act, outcome);
        } else if (served != null && !operation.action().isEmpty()) {
            parts.audit().count(gate, served, operation.action(), target, outcome);
        }
    }

    private void takeShare(String of) {
        quota().take(of);
        holder = of;
    }

    private void giveShare() {
        if (bodyMemory != null) {
            bodyMemory.run();
            bodyMemory = null;
        }
        if (holder != null) {
            quota().give(holder);
            holder = null;
        }
    }

    private CallerQuota quota() {
        return operation.isLasting() ? parts.concurrency().callerStreams() : parts.concurrency().callerRequests();
    }

    private long nowNanos() {
        return parts.meters().config().clock().monotonicTime();
    }
}
