package dev.roster.server.config.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.apollo.AccessKeys;
import dev.roster.server.config.apollo.ApolloClient;
import dev.roster.server.config.apollo.ApolloConfigs;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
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
            ORDERS        | East    | ''   | application            | {a=east}
            Orders        | DEFAULT | WEST | Application            | {a=west}
            ORDERS        | Default | ''   | SHARED                 | {a=public, b=own}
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

    @ParameterizedTest
    @CsvSource({"orders+east+application.properties", "new+default+application.properties"})
    void aRepeatedImportAddsMissingLabelsAndKeepsThoseThatAreThere(String otherFile) {
        ItemNotes notes = new ItemNotes(local.store);
        ItemKey shared = release("shared").item();
        notes.set(EDITOR, shared, 1, new ItemDetails(new TreeMap<>(Map.of("apollo/app", "mine")), null, null, 0));
        Map<String, String> export = files("base+shared.appnamespace.metadata", "{\"isPublic\":true}",
                "base+default+shared.properties", "a=public\nb=public", otherFile, "a=east");

        long revision = bring(export).revision();

        assertThat(notes.get(EDITOR, shared).labels()).containsEntry("apollo/public", "true")
                .containsEntry("apollo/app", "mine");
        assertThat(release("shared").entry().version()).isEqualTo(1);
        assertThat(bring(export).revision()).isEqualTo(revision);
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
    void aKeyGuardsItsApplicationInAnyCase() {
        publish(OTHER, "Orders", DocumentFormat.PROPERTIES, "key={secret}one");
        publish(SHOP, "orders-South", DocumentFormat.PROPERTIES, "a=south");

        assertThat(new AccessKeys(local.store, vault, OTHER).find("ORDERS", List::getFirst)).isPresent();
        assertThat(read(new ApolloClient(ANONYMOUS, "ORDERS", "south", "", true), "application"))
                .isEqualTo("{a=south}");
        assertThatThrownBy(() -> read(new ApolloClient(ANONYMOUS, "ORDERS", "east", "", false), "application"))
                .hasMessageContaining("set apollo.access-key.secret");
    }

    @Test
    void asksTheLeaderOnlyForAKeyThatFits() {
        publish(OTHER, "orders", DocumentFormat.PROPERTIES, "key={secret}one");
        Store cutOff = (Store) Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[]{Store.class},
                (_, method, arguments) -> method.getName().equals("linearizableView")
                        ? CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)))
                        : method.invoke(local.store, arguments));
        AccessKeys keys = new AccessKeys(cutOff, vault, OTHER);

        assertThat(keys.find("stock", List::getFirst)).isEmpty();
        assertThatThrownBy(() -> keys.find("orders", _ -> {
            throw new IllegalArgumentException("none fits");
        })).hasMessage("none fits");
        assertThatThrownBy(() -> keys.find("orders", List::getFirst)).isInstanceOf(StoreUnavailableException.class);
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
