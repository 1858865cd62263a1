package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.api.Problem;
import dev.roster.api.config.AdoptionOverview;
import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ClientState;
import dev.roster.api.config.ClientStates;
import dev.roster.api.config.ConfigAdoption;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.config.PropertyState;
import dev.roster.server.ServerTest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveryApiTest extends ServerTest {
    private static final String NAMESPACE = "/api/v1/namespaces/delivery-api";

    @Test
    void tellsWhatApplicationsRunWith() {
        send(json(asAdmin(NAMESPACE + "/configs/orders"), "PUT", "{\"format\":\"text\",\"content\":\"x\"}"));
        HttpResponse<String> kept = report("orders-1:8080",
                "{\"name\":\"orders\",\"fetchedVersion\":1,\"appliedVersion\":1}");
        assertThat(kept.statusCode()).isEqualTo(204);
        report("orders-2:8080", "{\"name\":\"orders\",\"fetchedVersion\":1,"
                + "\"errors\":[{\"property\":\"a\",\"message\":\"b\"},{\"message\":\"c\"}]}");

        ConfigAdoption adoption = read(send(asAdmin(NAMESPACE + "/configs/orders/adoption")), ConfigAdoption.class);

        assertThat(adoption.version()).isEqualTo(1);
        assertThat(adoption.clients()).isEqualTo(2);
        assertThat(adoption.applied()).isEqualTo(1);
        assertThat(adoption.failed()).isEqualTo(1);
        assertThat(adoption.pending()).singleElement().satisfies(pending -> {
            assertThat(pending.client()).isEqualTo("orders-2:8080");
            assertThat(pending.application()).isEqualTo("orders");
            assertThat(pending.errors()).hasSize(2);
            assertThat(pending.errors().getLast().property()).isNull();
        });
        assertThat(problem(send(asAdmin(NAMESPACE + "/configs/never/adoption"))).code()).isEqualTo("config-not-found");
    }

    @Test
    void findsItemsThatApplicationsCouldNotApply() {
        send(json(asAdmin(NAMESPACE + "/configs/limits"), "PUT",
                "{\"format\":\"text\",\"content\":\"x\",\"comment\":\"lower\"}"));
        send(json(asAdmin(NAMESPACE + "/configs/limits/details"), "PUT",
                "{\"labels\":{\"team\":\"shop\"},\"owner\":\"ann\"}"));
        report("limits-1", "{\"name\":\"limits\",\"fetchedVersion\":1,\"errors\":[{\"message\":\"too low\"}]}");

        AdoptionOverview found = read(
                send(asAdmin(NAMESPACE + "/config-adoption?status=failed&contains=LIMIT&label=team=shop")),
                AdoptionOverview.class);

        assertThat(found.failed()).isEqualTo(1);
        assertThat(found.items()).singleElement().satisfies(item -> {
            assertThat(item.name()).isEqualTo("limits");
            assertThat(item.status()).isEqualTo(AdoptionSummary.Status.FAILED);
            assertThat(item.owner()).isEqualTo("ann");
            assertThat(item.comment()).isEqualTo("lower");
            assertThat(item.grayVersion()).isNull();
            assertThat(Objects.requireNonNull(item.example()).errors()).hasSize(1);
        });
        ItemClients clients = read(send(asAdmin(NAMESPACE + "/configs/limits/clients?contains=limits")),
                ItemClients.class);
        assertThat(clients.named()).singleElement()
                .satisfies(client -> assertThat(client.client()).isEqualTo("limits-1"));
        assertField(send(asAdmin(NAMESPACE + "/config-adoption?status=bad")), "status");
        assertField(send(asAdmin(NAMESPACE + "/config-adoption?limit=0")), "limit");
        assertField(send(asAdmin(NAMESPACE + "/config-adoption?offset=x")), "offset");
        assertField(send(asAdmin(NAMESPACE + "/configs/limits/clients?version=x")), "version");
    }

    @Test
    void refusesReportsThatMakeNoSense() {
        assertField(report("-", "{\"name\":\"orders\"}"), "client");
        assertField(report("a", "null"), "items[0]");
        assertField(report("a", "{}"), "items[0].name");
        assertField(report("a", "{\"name\":\"-\"}"), "items[0].name");
        assertField(report("a", "{\"name\":\"a\"},{\"name\":\"b\",\"appliedVersion\":-1}"), "items[1].appliedVersion");
        assertField(report("a", "{\"name\":\"a\",\"errors\":[{}]}"), "items[0].errors");
        assertField(report("a", "{\"name\":\"a\"},{\"name\":\"a\"}"), "items");
        assertField(send(json(asAdmin(NAMESPACE + "/config-reports/a"), "PUT", "{}")), "items");
    }

    @Test
    void showsPropertyStatesAndTheRegistryId() {
        send(json(asAdmin(NAMESPACE + "/configs/pool"), "PUT", "{\"format\":\"text\",\"content\":\"x\"}"));
        report("pool-old", "{\"name\":\"pool\",\"fetchedVersion\":1,\"appliedVersion\":1}");
        send(json(asAdmin(NAMESPACE + "/config-reports/pool:vm:80"), "PUT", """
                {"service":"pool","instance":"127.0.0.1:80","items":[{"name":"pool","fetchedVersion":1,
                 "appliedVersion":1,"properties":[{"name":"level","state":"in_effect","version":1},
                  {"name":"url","state":"needs_restart","detail":"dataSource","version":1}]}]}"""));

        ConfigAdoption adoption = read(send(asAdmin(NAMESPACE + "/configs/pool/adoption")), ConfigAdoption.class);

        assertThat(adoption.applied()).isEqualTo(1);
        assertThat(adoption.states()).isEqualTo(new ClientStates(1, 0, 0, 1, 0, 0));
        assertThat(adoption.pending()).singleElement().satisfies(pending -> {
            assertThat(pending.client()).isEqualTo("pool:vm:80");
            assertThat(pending.instance()).isEqualTo("127.0.0.1:80");
            assertThat(pending.properties()).containsExactly(
                    new PropertyReport("url", PropertyState.NEEDS_RESTART, "dataSource", 1),
                    new PropertyReport("level", PropertyState.IN_EFFECT, null, 1));
        });
        assertThat(read(send(asAdmin(NAMESPACE + "/configs/pool/clients")), ItemClients.class).named())
                .extracting(ItemClient::state, ItemClient::propertyCount)
                .containsExactly(tuple(ClientState.NEEDS_RESTART, 2), tuple(ClientState.LOADED, null));
    }

    @Test
    void rejectsInvalidPropertiesAndIds() {
        String valid = "{\"name\":\"p\",\"state\":\"unknown\",\"version\":0}";
        assertField(properties("{\"name\":\"p\",\"version\":0}"), "items[0].properties[0]");
        assertField(properties(valid.replace("\"p\"", "\" \"")), "items[0].properties[0].name");
        assertField(properties(valid.replace("0", "-1")), "items[0].properties[0].version");
        assertField(properties(valid + "," + valid), "items[0].properties");
        assertField(properties(IntStream.range(0, 101).mapToObj(i -> valid.replace("\"p", "\"p" + i))
                .collect(Collectors.joining(","))), "items[0].properties");
        for (String field : List.of("service", "instance")) {
            assertField(send(json(asAdmin(NAMESPACE + "/config-reports/a"), "PUT",
                    "{\"" + field + "\":\"a/b\",\"items\":[{\"name\":\"a\"}]}")), field);
        }
    }

    private HttpResponse<String> properties(String properties) {
        return report("a", "{\"name\":\"a\",\"properties\":[" + properties + "]}");
    }

    private HttpResponse<String> report(String client, String items) {
        return send(json(asAdmin(NAMESPACE + "/config-reports/" + client), "PUT",
                "{\"application\":\"orders\",\"items\":[" + items + "]}"));
    }

    private void assertField(HttpResponse<String> answer, String field) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
        Problem problem = problem(answer);
        assertThat(problem.code()).isEqualTo("invalid-argument");
        assertThat(problem.violations()).singleElement()
                .satisfies(violation -> assertThat(violation.field()).isEqualTo(field));
    }
}
