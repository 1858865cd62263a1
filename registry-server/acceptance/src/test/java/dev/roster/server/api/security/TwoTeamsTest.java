package dev.roster.server.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.AccessReport;
import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.server.ServerTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two teams with a namespace each, and one with configuration that both share: what each sees, on every way. */
class TwoTeamsTest extends ServerTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String ALL = "/api/v1/namespaces/";
    private static final String INSTANCE = "{\"host\":\"10.0.0.1\",\"port\":8080,\"ttl\":\"P1D\"}";

    @BeforeEach
    void furnish() {
        for (String team : List.of("red", "blue")) {
            done("PUT", "/api/v1/users/" + team, "{\"role\":\"none\",\"password\":\"" + PASSWORD + "\"}");
            done("PUT", ALL + "team-" + team + "/grants/user:" + team, "{\"grants\":[{\"role\":\"admin\"}]}");
            done("PUT", ALL + "team-shared/grants/user:" + team,
                    "{\"grants\":[{\"role\":\"reader\",\"kind\":\"items\",\"name\":\"common-*\"},"
                            + "{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"" + team + "\"}]}");
            publish("team-" + team, team + "-item", "secretword: " + team);
            publish("team-shared", team, "secretword: " + team);
            done("PUT", ALL + "team-" + team + "/services/" + team + "-service/instances/i1", INSTANCE);
        }
        publish("team-shared", "common-logging", "secretword: common");
    }

    private void publish(String namespace, String item, String content) {
        done("PUT", ALL + namespace + "/configs/" + item, "{\"format\":\"yaml\",\"content\":\"" + content + "\"}");
    }

    private void done(String method, String path, String body) {
        HttpResponse<String> answer = send(json(asAdmin(path), method, body));
        // An item that a test before this one has made is there already.
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isIn(200, 201, 204, 428);
    }

    private HttpResponse<String> red(String path) {
        return send(as(get(path), "red", PASSWORD));
    }

    private HttpResponse<String> red(String method, String path, String body) {
        return send(json(as(get(path), "red", PASSWORD).header("If-Match", "*"), method, body));
    }

    @ParameterizedTest
    @CsvSource({"/api/v1/namespaces, team-red, team-blue", "/api/v1/namespaces, team-shared, team-blue",
            "/api/v1/namespaces/team-shared/configs, common-logging, blue",
            "/api/v1/namespaces/team-shared/configs?limit=1, common-logging, blue",
            "/api/v1/config-search?text=secretword, red-item, blue",
            "/api/v1/config-search?text=secretword&namespace=team-shared, common-logging, blue",
            "/api/v1/namespaces/team-red/services, red-service, blue"})
    void listsWhatATeamMaySeeAndNothingElse(String path, String shown, String hidden) {
        HttpResponse<String> answer = red(path);

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body()).contains(shown).doesNotContain(hidden);
    }

    @Test
    void pagesDoNotTellWhatIsLeftOut() {
        HttpResponse<String> last = red("/api/v1/namespaces/team-shared/configs?limit=2");

        assertThat(last.body()).contains("common-logging", "\"red\"").doesNotContain("nextCursor");
    }

    @Test
    void exportsWhatATeamMaySee() throws Exception {
        HttpResponse<byte[]> export;
        try (HttpClient client = HttpClient.newHttpClient()) {
            export = client.send(as(get(ALL + "team-shared/config-export"), "red", PASSWORD).build(),
                    BodyHandlers.ofByteArray());
        }

        assertThat(entries(export.body())).containsExactlyInAnyOrder("common-logging.yaml", "red.yaml", ".roster.yml");
        assertThat(new String(export.body(), java.nio.charset.StandardCharsets.ISO_8859_1)).doesNotContain("blue");
    }

    private static List<String> entries(byte[] archive) throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        return names;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"GET | /api/v1/namespaces/team-blue/configs/blue-item | ''",
            "GET | /api/v1/namespaces/team-blue/configs/there-is-none | ''",
            "GET | /api/v1/namespaces/team-shared/configs/blue | ''",
            "GET | /api/v1/namespaces/team-shared/configs/there-is-none | ''",
            "GET | /api/v1/namespaces/team-shared/configs/blue/versions | ''",
            "GET | /api/v1/namespaces/team-shared/effective-config?application=blue | ''",
            "PUT | /api/v1/namespaces/team-shared/configs/common-logging | {\"format\":\"yaml\",\"content\":\"a: 1\"}",
            "POST | /api/v1/namespaces/team-shared/config-changes | {\"changes\":[{\"name\":\"red\",\"action\":\"delete\",\"expectedVersion\":1},{\"name\":\"blue\",\"action\":\"delete\",\"expectedVersion\":1}]}",
            "POST | /api/v1/namespaces/team-red/config-copies | {\"from\":\"team-blue\"}",
            "DELETE | /api/v1/namespaces/team-blue/services/blue-service/instances/i1 | ''",
            "POST | /api/v1/heartbeats | {\"instances\":[{\"namespace\":\"team-blue\",\"service\":\"blue-service\",\"id\":\"i1\"}]}",
            "POST | /api/v1/watch | {\"services\":[{\"namespace\":\"team-blue\",\"name\":\"blue-service\"}]}",
            "POST | /api/v1/watch | {\"configs\":[{\"namespace\":\"team-red\",\"name\":\"red-item\"},{\"namespace\":\"team-shared\",\"name\":\"blue\"}]}",
            "PUT | /api/v1/namespaces/team-shared/grants/user:red | {\"grants\":[{\"role\":\"admin\"}]}"})
    void refusesTheRestWhetherItIsThereOrNot(String method, String path, String body) {
        HttpResponse<String> answer = red(method, path, body);

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(403);
        assertThat(problem(answer).detail()).contains("role ").doesNotContain("secretword");
    }

    @Test
    void changesWhatItMayChange() {
        HttpResponse<String> published = red("PUT", ALL + "team-shared/configs/red",
                "{\"format\":\"yaml\",\"content\":\"secretword: red again\"}");
        HttpResponse<String> drained = red("POST", ALL + "team-red/services/red-service/instances/i1/drain?wait=PT0S",
                "");

        assertThat(published.statusCode()).as(published.body()).isEqualTo(200);
        assertThat(drained.statusCode()).as(drained.body()).isEqualTo(200);
    }

    @Test
    void tellsATeamWhatItMayDoAndItsAdminWhoMay() {
        Identity identity = read(red("/api/v1/identity"), Identity.class);
        AccessReport report = read(red(ALL + "team-red/access?role=editor&kind=items&name=red-item"),
                AccessReport.class);

        assertThat(identity.role()).isEqualTo(Role.ADMIN);
        assertThat(identity.grants()).extracting(grants -> grants.namespace() + " " + grants.grants().size())
                .containsExactly("team-red 1", "team-shared 2");
        assertThat(report.holders()).extracting(AccessReport.Holder::holder).contains("user:red", "user:admin")
                .doesNotContain("user:blue");
    }

    @Test
    void keepsApplicationsApart() {
        assertThat(red("PUT", ALL + "team-red/applications/red-service", "{\"profiles\":[\"prod\"]}").statusCode())
                .isEqualTo(200);
        IssuedToken token = read(red("POST", ALL + "team-red/applications/red-service/tokens",
                "{\"description\":\"production\"}"), IssuedToken.class);
        assertThat(token.token().application()).isEqualTo("team-red:red-service");

        String instance = ALL + "team-red/services/%s/instances/i2";
        assertThat(send(json(withToken(get(instance.formatted("red-service")), token.secret()), "PUT", INSTANCE))
                .statusCode()).isEqualTo(201);
        assertThat(
                send(json(withToken(get(instance.formatted("other")), token.secret()), "PUT", INSTANCE)).statusCode())
                .isEqualTo(403);
        assertThat(send(withToken(get(ALL + "team-red/services/red-service"), token.secret())).body())
                .contains("i2");
        assertThat(send(withToken(get(ALL + "team-red/configs/red-item"), token.secret())).statusCode())
                .isEqualTo(403);
        assertThat(send(withToken(get(ALL + "team-red/configs/red-service"), token.secret())).statusCode())
                .as("its own, which is not there yet").isEqualTo(404);
        assertThat(red("DELETE", instance.formatted("red-service"), "").statusCode())
                .as("an editor of the namespace may intervene").isEqualTo(204);
    }
}
