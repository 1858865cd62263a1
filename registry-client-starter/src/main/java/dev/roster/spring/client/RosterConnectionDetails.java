package dev.roster.spring.client;

import dev.roster.client.Credentials;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.ssl.SslBundle;

/**
 * Connection details for Roster from a source other than the properties, such as a test container. An application that
 * imports configuration needs its client before {@code @Bean} methods are known, so there it must come from Docker
 * Compose, a test's field with {@code @ServiceConnection}, or an {@code ApplicationContextInitializer}.
 */
public interface RosterConnectionDetails extends ConnectionDetails {

    /** Returns the URLs of the members of the cluster; at least one. */
    List<URI> getAddresses();

    /** Returns the supplier of credentials, called for each request; null to use the properties. */
    default @Nullable Supplier<Credentials> getCredentials() {
        return null;
    }

    /** Returns the client's trust material and certificate; null to use the properties. */
    default @Nullable SslBundle getSslBundle() {
        return null;
    }
}
