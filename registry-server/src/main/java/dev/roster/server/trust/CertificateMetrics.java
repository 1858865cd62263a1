package dev.roster.server.trust;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gauges for the remaining validity of this member's certificates. They measure those in use, not those on disk: until
 * a replaced file is loaded, the old certificate is reported.
 */
final class CertificateMetrics {

    private CertificateMetrics() {}

    /**
     * Registers a gauge.
     *
     * @param shownTo the peers that it is presented to, such as {@code clients}
     * @param end the expiry of the certificate in use
     */
    static void register(String shownTo, Supplier<Instant> end, InstantSource clock, MeterRegistry meters) {
        Gauge.builder("roster.certificate.remaining",
                () -> Duration.between(clock.instant(), end.get()).toSeconds()).tag("shown.to", shownTo)
                .baseUnit("seconds")
                .description("Time until the chain in use for clients, members or management expires; negative once"
                        + " expired, absent without TLS")
                .register(meters);
    }

    /**
     * Returns the earliest expiry in the presented chain: peers reject the chain once any certificate expires.
     *
     * @param alias of the key that is used, null if any may be
     * @return null if there is no certificate
     */
    static @Nullable Instant end(@Nullable KeyStore own, @Nullable String alias) throws KeyStoreException {
        Instant first = null;
        if (own != null) {
            for (String name : alias == null ? Collections.list(own.aliases()) : Collections.singletonList(alias)) {
                Certificate[] chain = own.getCertificateChain(name);
                for (Certificate certificate : chain == null ? new Certificate[0] : chain) {
                    if (certificate instanceof X509Certificate known) {
                        Instant end = known.getNotAfter().toInstant();
                        first = first == null || end.isBefore(first) ? end : first;
                    }
                }
            }
        }
        return first;
    }
}
