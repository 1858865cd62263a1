package dev.roster.server.protocol;

import dev.roster.server.admission.AdmissionPipeline;
import dev.roster.server.admission.RevisionSource;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.Authenticator;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who calls, and remembers it while the store stays at its revision. So a revoked token is refused at once, reads cost one
 * look into a map, and writes share the cost with all others of their batch. What time alone ends, {@link #forget} does. Thread-safe.
 */
public final class CallerCache {

    /** Most that are remembered, in some megabytes; others are looked up each time. */
    private static final int MAX_KEPT = 10_000;

    private static final Pattern TOKEN = Pattern.compile("rst_[A-Za-z0-9_-]{43}");

    private final Authenticator authenticator;
    private final AnonymousAccess anonymous;
    private final RevisionSource revisions;
    private final Map<Shown, Known> kept = new ConcurrentHashMap<>();

    private record Shown(@Nullable Credentials credentials, String address, NamespaceName namespace) {}

    private record Known(Caller caller, long revision) {}

    public CallerCache(Authenticator authenticator, AnonymousAccess anonymous, RevisionSource revisions) {
        this.authenticator = authenticator;
        this.anonymous = anonymous;
        this.revisions = revisions;
    }

    /** Returns the caller if that can be told without waiting. */
    Optional<Caller> find(Peer peer, @Nullable Credentials credentials, NamespaceName namespace) {
        Shown shown = new Shown(
                credentials == null ? peer.certificate().map(Credentials.Certificate::new).orElse(null) : credentials,
                peer.address(), namespace);
        long revision = revisions.current();
        Known known = kept.get(shown);
        if (known != null && known.revision == revision) {
            return Optional.of(known.caller);
        }
        Optional<Caller> found = AdmissionPipeline.identify(authenticator,
                credentials == null ? shown.credentials : meant(credentials), shown.address);
        if (found.isEmpty() && credentials == null) {
            found = anonymous.find(shown.address, namespace);
        }
        if (found.isPresent() && (known != null || kept.size() < MAX_KEPT)) {
            kept.put(shown, new Known(found.get(), revision));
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

    /** Many clients have a place for a password only. */
    private static Credentials meant(Credentials credentials) {
        return credentials instanceof Credentials.Password(String _, String password)
                && TOKEN.matcher(password).matches()
                        ? new Credentials.Bearer(password)
                        : credentials;
    }
}
