package dev.roster.server.admission;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespacePattern;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Authenticator;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Role;
import dev.roster.server.security.TokenUses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The steps that every call passes, in this order: caller, catch-up, quota, audit context, role,
 * {@link AdmissionCheck}s, token use; after the work, the audit entry. Servlets, shortcuts and foreign protocols all
 * use it. Thread-safe.
 */
public final class AdmissionPipeline {
    private final CatchUp catchUp;
    private final ConcurrencyLimits limits;
    private final AuditLog audit;
    private final TokenUses uses;
    private final List<AdmissionCheck> checks;

    public AdmissionPipeline(CatchUp catchUp, ConcurrencyLimits limits, AuditLog audit, TokenUses uses,
            List<AdmissionCheck> checks) {
        this.catchUp = catchUp;
        this.limits = limits;
        this.audit = audit;
        this.uses = uses;
        this.checks = List.copyOf(checks);
    }

    /** Returns the caller if it is known without blocking. A certificate of no application counts as no credentials. */
    public static Optional<Caller> identify(Authenticator authenticator, @Nullable Credentials shown, String address) {
        Optional<Caller> known = shown == null ? Optional.empty() : authenticator.known(shown, address);
        return known.isEmpty() && (shown == null || shown instanceof Credentials.Certificate)
                ? authenticator.withoutCredentials(address)
                : known;
    }

    /** Checks catch-up and takes the quota, or throws and holds nothing. The result must be closed exactly once. */
    public Admission admit(Call call) {
        catchUp.require(call.policy().kind());
        NamespaceName namespace = parseOrNull(call.namespace());
        Caller caller = call.caller();
        Call.Quota quota = call.policy().quota();
        return new Admission(call, namespace,
                caller == null || quota == Call.Quota.NONE ? () -> {} : limits.take(quota, caller, namespace));
    }

    /** An invalid name is rejected later, by the role check, so that the attempt is audited. */
    private static @Nullable NamespaceName parseOrNull(@Nullable String namespace) {
        try {
            return namespace == null ? null : new NamespaceName(namespace);
        } catch (InvalidArgumentException e) {
            return null;
        }
    }

    /** A call that holds its quota. Its work begins with {@link #enter} or {@link #run}. For one thread at a time. */
    public final class Admission {
        private final Call call;
        private final @Nullable NamespaceName namespace;
        private final Runnable releaseQuota;
        private boolean bound;
        private AuditContext.@Nullable Act act;

        private Admission(Call call, @Nullable NamespaceName namespace, Runnable releaseQuota) {
            this.call = call;
            this.namespace = namespace;
            this.releaseQuota = releaseQuota;
        }

        /** Binds the audit context to this thread, which must also close the admission, and authorizes the call. */
        public void enter(Map<String, String> target, @Nullable String requestId) {
            bound = true;
            String action = call.policy().action();
            Caller caller = call.caller();
            if (action != null && action.isEmpty()) {
                AuditContext.beginWithoutEntry(caller);
            } else if (action != null && caller != null) {
                AuditContext.begin(caller, action, target, requestId).prioritize(call.policy().priority());
            }
            authorize();
        }

        /**
         * Authorizes the call and starts work that may finish on another thread.
         *
         * @param entry null if the call has no audit entry of its own
         */
        public <T> T run(AuditContext.@Nullable Act entry, Supplier<T> work) {
            act = entry;
            Supplier<T> authorized = () -> {
                authorize();
                return work.get();
            };
            if (entry != null) {
                return AuditContext.during(entry, authorized);
            }
            return call.policy().action() == null
                    ? authorized.get()
                    : AuditContext.onBehalfOf(call.caller(), authorized);
        }

        /**
         * Writes the audit entry and releases the quota.
         *
         * @param outcome {@link AuditLog#DONE} or a problem code; null if another edge takes over the untouched call
         */
        public void close(@Nullable String outcome) {
            // A handler may have replaced or ended the act that was bound to its thread.
            AuditContext.Act entry = bound ? AuditContext.current().orElse(null) : act;
            try {
                if (entry != null && outcome != null) {
                    audit.record(entry, outcome);
                }
            } finally {
                releaseQuota.run();
                if (bound) {
                    AuditContext.end();
                }
            }
        }

        private void authorize() {
            Caller caller = call.caller();
            Role role = call.policy().role();
            boolean usesRole = switch (call.policy().roleCheck()) {
                case REQUIRED, ANYWHERE -> {
                    requireRole(caller, role);
                    yield true;
                }
                case BY_FEATURE -> caller != null && caller.token() != null && namespace != null
                        && caller.maySomewhere(role, namespace, null);
                case NONE -> false;
            };
            for (AdmissionCheck check : checks) {
                check.check(call);
            }
            if (usesRole && caller != null) {
                // In foreign protocols, administration (users, members) belongs to no namespace.
                boolean global = role == Role.ADMIN && call.policy().roleCheck() == Call.RoleCheck.BY_FEATURE;
                uses.note(caller, role, global ? null : namespace);
            }
        }

        private void requireRole(@Nullable Caller caller, Role role) {
            if (caller == null) {
                throw new UnauthenticatedException("Valid credentials are needed");
            }
            String name = call.namespace();
            // Grants on a pattern are managed by global admins.
            if (name != null && !(role == Role.ADMIN && NamespacePattern.isValid(name))) {
                caller.requireSomewhere(role, namespace == null ? new NamespaceName(name) : namespace, null);
            } else if (name != null || call.policy().roleCheck() == Call.RoleCheck.REQUIRED
                    || !caller.rights().highest().includes(role)) {
                caller.require(role, AccessScope.EVERYWHERE);
            }
        }
    }
}
