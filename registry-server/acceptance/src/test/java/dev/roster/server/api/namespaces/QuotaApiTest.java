package dev.roster.server.api.namespaces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Quota;
import dev.roster.server.ServerTest;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

/** A namespace gets no more than its quota, and the others go on. */
class QuotaApiTest extends ServerTest {
    private static final String ALL = "/api/v1/namespaces/";
    private static final String DOCUMENT = "{\"format\":\"text\",\"content\":\"x\"}";

    private HttpResponse<String> put(String path, String body) {
        return send(json(asAdmin(ALL + path), "PUT", body));
    }

    @Test
    void hasNoneUntilItIsSetAndAgainAfterwards() {
        assertThat(read(send(asAdmin(ALL + "quota-none/quota")), Quota.class))
                .isEqualTo(new Quota(null, null, null, null));
        assertThat(read(put("quota-none/quota", "{\"items\":5}"), Quota.class))
                .isEqualTo(new Quota(null, 5, null, null));
        assertThat(read(put("quota-none/quota", "{}"), Quota.class)).isEqualTo(new Quota(null, null, null, null));
        assertThat(problem(put("quota-none/quota", "{\"items\":0}")).detail()).contains("items");
    }

    @Test
    void refusesItemsBeyondIt() {
        put("quota-items/quota", "{\"items\":2}");

        assertThat(put("quota-items/configs/a", DOCUMENT).statusCode()).isEqualTo(201);
        assertThat(put("quota-items/configs/b", DOCUMENT).statusCode()).isEqualTo(201);
        HttpResponse<String> third = put("quota-items/configs/c", DOCUMENT);
        assertThat(third.statusCode()).isEqualTo(409);
        assertThat(problem(third).detail()).isEqualTo("Namespace quota-items has as many items as its quota allows, 2");
        assertThat(send(json(asAdmin(ALL + "quota-items/configs/b").header("If-Match", "*"), "PUT",
                "{\"format\":\"text\",\"content\":\"y\"}")).statusCode()).as("what is there can be changed")
                .isEqualTo(200);
        assertThat(put("quota-other/configs/c", DOCUMENT).statusCode()).isEqualTo(201);
    }

    @Test
    void refusesInstancesBeyondIt() {
        put("quota-instances/quota", "{\"instances\":1}");
        String instance = "{\"host\":\"10.0.0.1\",\"port\":8080,\"ttl\":\"PT1H\"}";

        assertThat(put("quota-instances/services/s/instances/a", instance).statusCode()).isEqualTo(201);
        // They are counted now and then.
        await().atMost(PATIENCE).untilAsserted(() -> {
            HttpResponse<String> next = put("quota-instances/services/s/instances/b", instance);
            send(asAdmin(ALL + "quota-instances/services/s/instances/b").DELETE());
            assertThat(next.statusCode()).isEqualTo(409);
        });
        assertThat(put("quota-instances/services/s/instances/a", instance).statusCode()).isEqualTo(200);
    }

    @Test
    void refusesStreamsBeyondItUntilOneEnds() throws Exception {
        put("quota-streams/quota", "{\"streams\":1}");
        String body = "{\"services\":[{\"namespace\":\"quota-streams\",\"name\":\"s\"}]}";

        try (HttpClient client = HttpClient.newHttpClient();
                InputStream first = client.send(json(asAdmin("/api/v1/watch"), "POST", body).build(),
                        BodyHandlers.ofInputStream()).body()) {
            assertThat(first.read()).isPositive();
            HttpResponse<String> second = send(json(asAdmin("/api/v1/watch"), "POST", body));
            assertThat(second.statusCode()).isEqualTo(429);
            assertThat(second.headers().firstValue("Retry-After")).isPresent();
        }
        await().atMost(PATIENCE).untilAsserted(() -> {
            try (HttpClient client = HttpClient.newHttpClient()) {
                HttpResponse<InputStream> next = client.send(json(asAdmin("/api/v1/watch"), "POST", body).build(),
                        BodyHandlers.ofInputStream());
                next.body().close();
                assertThat(next.statusCode()).isEqualTo(200);
            }
        });
    }
}
