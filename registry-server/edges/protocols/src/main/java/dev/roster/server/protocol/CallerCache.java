package dev.roster.server.protocol;

import dev.roster.server.admission.AdmissionPipeline;
import dev.roster.server.admission.RevisionSource;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.Authenticator;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.LoginRequirements;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies callers and caches them while the store stays at one revision, so a revoked token is rejected at once.
 * Expiry by time is left to {@link #forget}. Thread-safe.
 */
public final class CallerCache {

    /** Bounds the cache to a few megabytes; further callers are looked up each time. */
    private static final int MAX_KEPT = 10_000;

    private static final Pattern TOKEN = Pattern.compile("rst_[A-Za-z0-9_-]{43}");

    private final Authenticator authenticator;
    private final AnonymousAccess anonymous;
    private final LoginRequirements logins;
    private final RevisionSource revisions;
    private final Map<Shown, Known> kept = new ConcurrentHashMap<>();

    private record Shown(Protocol protocol, @Nullable Credentials credentials, String address,
            NamespaceName namespace) {}

    private record Known(Caller caller, long revision, boolean isAnonymous) {}

    public CallerCache(Authenticator authenticator, AnonymousAccess anonymous, LoginRequirements logins,
            RevisionSource revisions) {
        this.authenticator = authenticator;
        this.anonymous = anonymous;
        this.logins = logins;
        this.revisions = revisions;
    }

    /** Returns the caller if it is known without blocking. */
    Optional<Caller> find(Protocol protocol, Peer peer, @Nullable Credentials credentials, NamespaceName namespace) {
        Shown shown = new Shown(protocol,
                credentials == null ? peer.certificate().map(Credentials.Certificate::new).orElse(null) : credentials,
                peer.address(), namespace);
        long revision = revisions.current();
        Known known = kept.get(shown);
        if (known != null && known.revision == revision) {
            return Optional.of(known.caller);
        }
        Optional<Caller> found = AdmissionPipeline.identify(authenticator,
                credentials == null ? shown.credentials : meant(credentials), shown.address);
        boolean isAnonymous = found.isEmpty() && credentials == null && !logins.isRequired(protocol.label());
        if (isAnonymous) {
            // These rights come from the settings, so no write changes them.
            found = known != null && known.isAnonymous
                    ? Optional.of(known.caller)
                    : anonymous.find(shown.address, namespace);
        }
        if (found.isPresent() && (known != null || kept.size() < MAX_KEPT)) {
            kept.put(shown, new Known(found.get(), revision, isAnonymous));
        }
        return found;
    }

    /** Returns the caller or throws, as {@link Authenticator#authenticate} does; may take seconds. */
    Caller authenticate(Peer peer, Credentials credentials) {
        return authenticator.authenticate(meant(credentials), peer.address());
    }

    void forget() {
        kept.clear();
    }

    /** Accepts a token as the password, because many clients have no setting for a token. */
    private static Credentials meant(Credentials credentials) {
        return credentials instanceof Credentials.Password(String _, String password)
                && TOKEN.matcher(password).matches()
                        ? new Credentials.Bearer(password)
                        : credentials;
    }
}
