package dev.roster.server.protocol.etcd;

import dev.roster.server.protocol.Protocol;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.LoginRequirements;
import dev.roster.server.security.Role;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * etcd's {@code auth enable} and {@code auth disable}, which suspend and restore the anonymous role on its port. Clients
 * never get more than the properties allow. Thread-safe; changes block.
 */
public final class EtcdAuthentication {
    private static final Logger log = LoggerFactory.getLogger(EtcdAuthentication.class);

    private final LoginRequirements logins;
    private final SignIn signIn;

    /** Whether the properties require clients to authenticate. */
    public enum SignIn {
        /** Security is switched off. */
        OFF,
        /** Unauthenticated clients get the anonymous role. */
        OPTIONAL,
        /** Unauthenticated clients are denied. */
        REQUIRED
    }

    public EtcdAuthentication(LoginRequirements logins, SignIn signIn) {
        this.logins = logins;
        this.signIn = signIn;
    }

    /** Returns whether credentials are checked if a client sends them. */
    public boolean checksCredentials() {
        return signIn != SignIn.OFF;
    }

    /** Returns whether this member denies clients without credentials. */
    public boolean isEnabled() {
        return signIn == SignIn.REQUIRED || (signIn == SignIn.OPTIONAL && logins.isRequired(Protocol.ETCD.label()));
    }

    /** Suspends the anonymous role. With security off, which is only possible on loopback, it logs a warning. */
    public void enable(Caller caller) {
        logins.setRequired(caller, Protocol.ETCD.label(), true);
        if (signIn == SignIn.OFF) {
            log.warn(
                    "etcd's 'auth enable' has no effect until the server starts without roster.security.enabled=false");
        }
    }

    /** Restores the anonymous role, or fails if there is none. */
    public void disable(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (signIn == SignIn.REQUIRED) {
            throw AdminException.unsupported(
                    "clients without credentials have no role; set roster.protocol.anonymous-role, then repeat this");
        }
        logins.setRequired(caller, Protocol.ETCD.label(), false);
    }
}
