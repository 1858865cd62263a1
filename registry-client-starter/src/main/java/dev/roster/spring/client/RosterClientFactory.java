package dev.roster.spring.client;

import dev.roster.api.config.ConfigClient;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterClientBuilder;
import dev.roster.client.TokenFile;
import java.net.ProxySelector;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.boot.ssl.SslBundle;

/** Creates the client that the properties describe. */
public final class RosterClientFactory {
    private static final String PREFIX = "roster.client.";

    private RosterClientFactory() {}

    /**
     * Creates the client of an application that needs it before any bean exists.
     *
     * @param application name of the application, part of the name of its file of last good responses
     * @param identity the identity under which configuration is watched
     * @param binder binds the SSL bundles
     * @param customizer applied last, null for none
     */
    public static RosterClient createEarly(RosterClientProperties properties, String application,
            ConfigClient identity, Binder binder, @Nullable RosterClientCustomizer customizer) {
        return createEarly(properties, null, application, identity, binder, customizer);
    }

    /** As above, with a service connection if {@code details} is not null. */
    public static RosterClient createEarly(RosterClientProperties properties, @Nullable RosterConnectionDetails details,
            String application, ConfigClient identity, Binder binder, @Nullable RosterClientCustomizer customizer) {
        return create(properties, details == null ? new PropertiesRosterConnectionDetails(properties) : details,
                application, identity,
                bundle -> ClientTls.of(bundle, binder), customizer == null ? List.of() : List.of(customizer));
    }

    /**
     * Makes a client.
     *
     * @param details where Roster is, before what the properties say
     * @param application name of the application, part of the name of its file of last good answers
     * @param identity who follows configuration, null if nobody does
     * @param bundles gives the TLS settings of an SSL bundle
     */
    static RosterClient create(RosterClientProperties properties, RosterConnectionDetails details, String application,
            @Nullable ConfigClient identity, Function<String, SSLContext> bundles,
            List<RosterClientCustomizer> customizers) {
        Supplier<Credentials> credentials = details.getCredentials();
        RosterClientBuilder builder = RosterClient.builder().addresses(details.getAddresses())
                .namespace(properties.namespace())
                .credentials(credentials == null ? credentials(properties) : credentials)
                .connectTimeout(properties.connectTimeout()).requestTimeout(properties.requestTimeout())
                .retryFor(properties.retryFor()).isolateDeniedItems(true);
        if (properties.lastGood().enabled()) {
            builder.lastGoodFile(lastGoodFile(properties, application));
        }
        SslBundle given = details.getSslBundle();
        String sslBundle = properties.sslBundle();
        if (given != null) {
            builder.sslContext(given.createSslContext());
        } else if (sslBundle != null) {
            builder.sslContext(bundles.apply(sslBundle));
        }
        ProxySelector proxy = properties.proxySelector();
        if (proxy != null) {
            builder.proxy(proxy);
        }
        if (properties.readOnly()) {
            builder.anonymous(true);
        } else if (identity != null) {
            builder.configClient(identity);
        }
        if (SpringTests.isStartingContext()) {
            builder.untilConnected(SpringTests.oneLine());
        }
        customizers.forEach(customizer -> customizer.customize(builder));
        return builder.build();
    }

    /** Returns the configured location of an application's last good copy. */
    public static Path lastGoodFile(RosterClientProperties properties, String application) {
        Path given = properties.lastGood().directory();
        Path directory = given == null ? Path.of(System.getProperty("user.home"), ".roster", "last-good") : given;
        String name = (properties.namespace() + "-" + application).replaceAll("[^A-Za-z0-9._-]", "_");
        return directory.resolve(name + ".json");
    }

    private static Supplier<Credentials> credentials(RosterClientProperties properties) {
        MutuallyExclusiveConfigurationPropertiesException.throwIfMultipleNonNullValuesIn(entries -> {
            entries.put(PREFIX + "token", properties.token());
            entries.put(PREFIX + "token-file", properties.tokenFile());
            entries.put(PREFIX + "username", properties.username());
        });
        String token = properties.token();
        Path tokenFile = properties.tokenFile();
        String username = properties.username();
        String password = properties.password();
        if (tokenFile != null) {
            return new TokenFile(tokenFile);
        }
        Credentials fixed;
        if (token != null) {
            fixed = token(token, properties);
        } else if (username != null) {
            if (password == null) {
                throw new InvalidConfigurationPropertyValueException(PREFIX + "password", null,
                        "roster.client.username needs a password");
            }
            fixed = Credentials.user(username, password);
        } else {
            fixed = Credentials.none();
        }
        return () -> fixed;
    }

    // Not Boot's exception for invalid values: its report would print the secret.
    private static Credentials token(String token, RosterClientProperties properties) {
        try {
            return Credentials.token(token.strip());
        } catch (IllegalArgumentException e) {
            throw new RosterSetupException(
                    PREFIX + "token holds no token for " + properties.addresses() + " (" + e.getMessage() + ").",
                    "Set it to the token alone. Roster tokens begin with rst_.");
        }
    }
}
