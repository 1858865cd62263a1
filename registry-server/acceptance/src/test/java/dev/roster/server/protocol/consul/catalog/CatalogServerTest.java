package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistryIndexes;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls Consul's port. In paths and bodies {@code $} stands for the test's own name, and apostrophes for quotes. */
abstract class CatalogServerTest extends ServerTest {
    static final NamespaceName NAMESPACE = new NamespaceName("default");

    private static final AtomicInteger NAMES = new AtomicInteger();

    final String name = "consul" + NAMES.incrementAndGet() + "x";

    @Autowired
    RegistryIndexes indexes;

    @Autowired
    ServiceCatalog catalog;

    /** Persistent instances would stay for all later tests. */
    @AfterEach
    void removeOwnServices() {
        Caller admin = caller("admin", "127.0.0.1");
        Registrar.all(snapshot(admin)).map(RegisteredInstance::key)
                .filter(key -> key.service().name().value().startsWith(name) || key.id().value().contains(name))
                .forEach(key -> AuditContext.outside(() -> catalog.deregister(admin, key)));
    }

    static Caller caller(String user, String address) {
        return new Caller(user, Role.APPLICATION, Caller.Means.NONE, address, null);
    }

    final RegistrySnapshot snapshot(Caller caller) {
        return RegistryIndex.await(indexes.of(NAMESPACE).current(caller));
    }

    final String expand(String text) {
        return text.replaceAll("\\$(?!\\{)", name).replace('\'', '"');
    }

    final HttpResponse<String> call(String token, String method, String path, String body) {
        URI uri = URI.create("http://127.0.0.1:" + port(Protocol.CONSUL) + "/v1/" + expand(path).replace(" ", "%20"));
        return send(json(HttpRequest.newBuilder(uri).timeout(PATIENCE).header("X-Consul-Token", token), method,
                expand(body)));
    }

    final HttpResponse<String> ask(String path) {
        return call(adminToken(), "GET", path, "");
    }

    final JsonNode answer(String path) {
        return succeeded(ask(path));
    }

    final void put(String path, String body) {
        succeeded(call(adminToken(), "PUT", path, body));
    }

    final void register(String fields) {
        put("agent/service/register", "{" + fields + "}");
    }

    final void assertRefused(String path, String body, int status, String words) {
        HttpResponse<String> response = call(adminToken(), "PUT", path, body);
        assertThat(response.body()).contains(words);
        assertThat(response.statusCode()).isEqualTo(status);
    }

    /** Returns a field of each entry of an answer. */
    final List<String> each(String path, String pointer) {
        return answer(path).valueStream().map(entry -> entry.requiredAt(pointer).asString().replace(name, "$"))
                .toList();
    }

    /** Calls Roster's own API. */
    final JsonNode api(String method, String path, String body) {
        return succeeded(send(json(withToken(get("/api/v1/" + expand(path)), adminToken()), method, expand(body))));
    }

    final JsonNode tree(String json) {
        return JsonMapper.shared().readTree(expand(json));
    }

    static JsonNode succeeded(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return JsonMapper.shared().readTree(response.body());
    }

    /** Calls from another loopback address, which is another agent. */
    final JsonNode from(String address, String method, String path, String body) {
        URI uri = URI.create("http://127.0.0.1:" + port(Protocol.CONSUL) + "/v1/" + expand(path));
        HttpRequest request = HttpRequest.newBuilder(uri).timeout(PATIENCE).header("X-Consul-Token", adminToken())
                .method(method, HttpRequest.BodyPublishers.ofString(expand(body))).build();
        try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .localAddress(InetAddress.ofLiteral(address)).build()) {
            return succeeded(client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join());
        }
    }

    /** Returns a token with the role application on one name of a kind. */
    final String tokenOn(String kind, String granted) {
        return api("POST", "tokens", """
                {'description':'$','role':'application','ttl':'PT10M',
                 'grants':[{'namespace':'default','grants':[{'role':'application','kind':'%s','name':'%s'}]}]}"""
                .formatted(kind, granted)).required("secret").asString();
    }
}
