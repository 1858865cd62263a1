package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.config.PropertyState;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** One environment of the application {@code parcels}: a new namespace with its item and token, as the API shows it. */
final class Stage {

    static final String NAME = "parcels";
    static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(250));

    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final JsonMapper JSON = new JsonMapper();

    private final RosterProcess roster;
    private final String namespace = "stage-" + COUNT.incrementAndGet();
    private final RosterClient admin;
    private final String token;
    private long version;

    /** Publishes the first version of the item. */
    Stage(RosterProcess roster, String... properties) {
        this.roster = roster;
        this.admin = roster.client().inNamespace(namespace);
        publish(properties);
        String path = "/namespaces/{namespace}/applications/{name}";
        admin.api().ask(ApiCall.put(path, namespace, NAME).body(Map.of("profiles", List.of("live", "prod", "test"))),
                Map.class);
        this.token = (String) admin.api()
                .ask(ApiCall.post(path + "/tokens", namespace, NAME).body(Map.of("description", "test", "ttl", "P1D")),
                        Map.class)
                .get("secret");
    }

    String namespace() {
        return namespace;
    }

    String token() {
        return token;
    }

    /** Compiles the application. Its files say nothing about Roster yet. */
    Application application(BootLine line, Path directory, Library... libraries) throws IOException {
        return application(line, directory, Library.jars(line, libraries));
    }

    Application application(BootLine line, Path directory, List<Path> jars) throws IOException {
        return new Application(roster, namespace, NAME, line, directory, jars).withoutSettings();
    }

    /** Returns the YAML that connects to this environment. */
    String connection() {
        return """
                roster.client:
                  addresses: %s
                  namespace: %s
                  token: %s
                """.formatted(roster.address(), namespace, token);
    }

    /** Returns the YAML of an application with these imports that connects to this environment. */
    String settings(String imports) {
        return """
                spring.application.name: parcels
                spring.config.import: "%s"
                management.endpoints.web.exposure.include: health,refresh
                """.formatted(imports) + connection();
    }

    void publish(String... properties) {
        PublishRequest request = new PublishRequest(ConfigFormat.PROPERTIES, String.join("\n", properties), null);
        version = (version == 0
                ? admin.configs().create(NAME, request)
                : admin.configs().publish(NAME, version, request)).version();
    }

    List<ItemClient> clients() {
        return admin.api().ask(ApiCall.get("/namespaces/{namespace}/configs/{item}/clients", namespace, NAME),
                ItemClients.class).named();
    }

    boolean hasInstances() {
        return admin.registry().find(NAME).isPresent();
    }

    void awaitRegistered(Application application) {
        SOON.ignoreExceptions().until(() -> admin.registry().get(NAME, application.id()), Objects::nonNull);
    }

    /** Waits until the only client has applied the current version. */
    void awaitApplied() {
        ItemClient client = awaitVerdict();
        assertThat(client.errors()).as("errors in version %d", version).isEmpty();
    }

    /** Waits until the only client has rejected the current version because of a property. */
    void awaitRejected(String property) {
        ItemClient client = awaitVerdict();
        assertThat(client.errors()).extracting(error -> error.property()).containsExactly(property);
        assertThat(client.appliedVersion()).isEqualTo(version - 1);
    }

    private ItemClient awaitVerdict() {
        SOON.untilAsserted(() -> assertThat(clients()).as("verdict on version %d", version).anyMatch(this::hasVerdict));
        List<ItemClient> clients = clients();
        assertThat(clients).hasSize(1);
        return clients.getFirst();
    }

    private boolean hasVerdict(ItemClient client) {
        return client.fetchedVersion() == version && (client.appliedVersion() == version || !client.errors().isEmpty());
    }

    void awaitInEffect(String property) {
        SOON.untilAsserted(() -> assertThat(states()).containsEntry(property, PropertyState.IN_EFFECT));
    }

    private Map<String, PropertyState> states() {
        return clients().stream().map(ItemClient::properties).filter(Objects::nonNull).flatMap(List::stream)
                .collect(Collectors.toMap(PropertyReport::name, PropertyReport::state));
    }

    /** Returns the values that the application works with, by their names after {@code parcel.}. */
    static Map<String, String> values(Application application) throws IOException, InterruptedException {
        return JSON.readValue(application.get("/settings"), new TypeReference<>() {});
    }

    static String health(Application application) throws IOException, InterruptedException {
        return JSON.readTree(application.get("/actuator/health")).path("status").asString();
    }
}
