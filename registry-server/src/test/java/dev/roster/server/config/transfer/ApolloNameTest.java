package dev.roster.server.config.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.apollo.AccessKeys;
import dev.roster.server.config.apollo.ApolloClient;
import dev.roster.server.config.apollo.ApolloConfigs;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is imported from Apollo is found under its old name, and under no other. */
class ApolloNameTest extends ImportFixture {

    private static final Caller ANONYMOUS = new Caller(Caller.ANONYMOUS, Role.READER, Caller.Means.NONE, "127.0.0.1",
            null);

    private final ApolloConfigs configs = new ApolloConfigs(local.store, new ConfigSecrets(vault),
            new AccessKeys(local.store, vault, OTHER), SHOP);

    @BeforeEach
    void importAnExport() {
        bring(files("base+shared.appnamespace.metadata", "{\"isPublic\":true}",
                "base+default+shared.properties", "a=public\nb=public",
                "orders+default+shared.properties", "b=own",
                "orders+default+application.properties", "a=default\nb=default",
                "orders+east+application.properties", "a=east",
                "orders+west+application.properties", "a=west",
                "orders+default+redis.yml", "host: redis"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders        | north   | ''   | application.properties | {a=default, b=default}
            orders        | east    | west | application            | {a=east}
            orders        | north   | west | application            | {a=west}
            orders        | default | west | application            | {a=west}
            orders        | east    | ''   | redis.yml              | {content=host: redis}
            orders        | default | ''   | shared                 | {a=public, b=own}
            stock         | east    | ''   | shared                 | {a=public, b=public}
            orders        | default | ''   | redis                  | none
            stock         | default | ''   | orders                 | none
            shared        | default | ''   | application            | none
            orders-east   | default | ''   | application            | none
            orders.shared | default | ''   | application            | none
            """)
    void findsWhatApolloWould(String app, String cluster, String dataCenter, String namespace, String expected) {
        assertThat(read(new ApolloClient(ANONYMOUS, app, cluster, dataCenter, false), namespace)).isEqualTo(expected);
    }

    @Test
    void aKeyAlsoGuardsItemsWithoutLabels() {
        publish(OTHER, "orders", DocumentFormat.PROPERTIES, "key={secret}one");
        publish(SHOP, "orders-south", DocumentFormat.PROPERTIES, "a=south");

        assertThat(read(new ApolloClient(ANONYMOUS, "orders", "south", "", true), "application"))
                .isEqualTo("{a=south}");
        assertThatThrownBy(() -> read(new ApolloClient(ANONYMOUS, "orders", "east", "", false), "application"))
                .hasMessageContaining("set apollo.access-key.secret");
        assertThatThrownBy(() -> read(new ApolloClient(ANONYMOUS, "orders-south", "default", "", true), "application"))
                .hasMessageContaining("access key of orders is needed");
    }

    @Test
    void refusesSecretsRatherThanMaskingThem() {
        publish(SHOP, "stock", DocumentFormat.PROPERTIES, "a={secret}one");

        assertThatThrownBy(() -> read(new ApolloClient(ANONYMOUS, "stock", "default", "", false), "application"))
                .isInstanceOf(ForbiddenException.class);
    }

    private String read(ApolloClient client, String namespace) {
        return configs.find(client, namespace, GrayClient.UNKNOWN).map(configs::values).map(Object::toString)
                .orElse("none");
    }
}
