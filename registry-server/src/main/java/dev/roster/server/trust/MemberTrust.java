package dev.roster.server.trust;

import dev.roster.server.argument.Secret;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberTls;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.security.KeyStoreException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets up mutual TLS (mTLS) between members, from the user's own certificates or from a join token. */
public final class MemberTrust {
    private static final Logger log = LoggerFactory.getLogger(MemberTrust.class);

    private final InstantSource clock;
    private final SecureRandom random;
    private final MeterRegistry meters;

    /**
     * Creates the setup.
     *
     * @param meters receives the gauge of the certificate's remaining validity
     */
    public MemberTrust(InstantSource clock, SecureRandom random, MeterRegistry meters) {
        this.clock = clock;
        this.random = random;
        this.meters = meters;
    }

    /**
     * Returns this member's key and trust stores, or null if it is standalone or nothing is configured; the composition
     * root has then decided that it may listen without TLS.
     *
     * @param self this member
     * @throws StartRefusedException if a file or the token can't be used
     */
    @Nullable
    public MemberTls establish(RosterProperties.Cluster cluster, MemberAddress self) {
        if (cluster.isStandalone()) {
            return null;
        }
        List<JoinToken> tokens = tokens(cluster);
        MemberTls tls = tokens.isEmpty() ? MemberCertificates.read(cluster.tls()) : issue(tokens, self);
        if (tls != null) {
            measure(tls);
        }
        return tls;
    }

    private void measure(MemberTls tls) {
        try {
            Instant end = CertificateMetrics.end(tls.identity(), null);
            if (end != null) {
                CertificateMetrics.register("members", () -> end, clock, meters);
            }
        } catch (KeyStoreException e) {
            throw new IllegalStateException("a key store that was just filled can be read", e);
        }
    }

    private MemberTls issue(List<JoinToken> tokens, MemberAddress self) {
        List<ClusterAuthority> authorities = tokens.stream().map(ClusterAuthority::of).toList();
        Instant now = clock.instant();
        MemberTls tls = authorities.getFirst().issue(self.id(), self.host(), now, random, authorities);
        log.info(
                "Trusts members of the authority '{}', derived from the join token. This member's certificate is"
                        + " valid until {}; every start makes a new one",
                authorities.getFirst(), now.plus(ClusterAuthority.VALIDITY).truncatedTo(ChronoUnit.SECONDS));
        authorities.stream().skip(1).forEach(
                other -> log.info("Trusts members of the authority '{}' as well, until its join token is removed",
                        other));
        return tls;
    }

    /** Returns the configured join tokens, if any. The first issues this member's certificate; all are trusted. */
    static List<JoinToken> tokens(RosterProperties.Cluster cluster) {
        Path file = cluster.joinTokenFile();
        if (file != null) {
            return JoinTokenFile.read(file);
        }
        Secret given = cluster.joinToken();
        if (given == null) {
            return List.of();
        }
        try {
            return JoinToken.valuesOf(Arrays.stream(given.value().split(",", -1)));
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException("The join token in roster.cluster.join-token " + e.getMessage() + ".",
                    "Give it as 'bin/roster join-token' wrote it, or name its file: roster.cluster.join-token-file.");
        }
    }
}
