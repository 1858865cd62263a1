package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.test.RosterProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The same requests to the real Config server and to Roster. Both read the branch {@code compared/1} of one repository. For requests
 * without a label, the original reads the branch {@code main} and Roster has the same documents as items.
 *
 * <p>Status, media type and body must be equal, but for what {@code requests.txt} gives a reason for, and for this:
 * <ul>
 * <li>Names of sources have the URL and the working folder there. File and document are compared.
 * <li>{@code state} is empty there.
 * <li>{@code version} is a revision where no repository is followed.
 * <li>Errors have a message of Roster's own. The status is compared.
 * </ul>
 */
@ExtendWith(SharedRoster.Resolver.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("compat")
class BesideConfigServerIT {
    private static final Path FILES = Path.of("src/test/resources/dev/roster/system/cloud/config/repository");
    private static final List<String> SEARCH_PATHS = List.of("{application}", "team-*", "env/{profile}");
    private static final Map<String, String> ITEMS = Map.of("compared.yml", "a: 1\nb: ${a}\nlist: [x, z]\n",
            "compared-dev.yml", "a: 2\n");
    private static final Map<String, String> TYPES = Map.of("any", "*/*", "json", "application/json", "bytes",
            "application/octet-stream", "v2",
            "application/vnd.spring-cloud.config-server.v2+json");
    private static final Pattern SOURCE = Pattern
            .compile("(?:roster:|/clone/|config\\.git/)([\\w/-]+\\.(?:ya?ml|properties)).*?( \\(document #\\d+\\))?$");
    private static final JsonMapper JSON = JsonMapper.shared();

    @AutoClose
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    @AutoClose
    private ServedRepository repository;
    @AutoClose
    private SpringProcess original;
    private RosterProcess roster;
    private URI ours;
    private String token;

    @BeforeAll
    void giveBothTheRepository(SharedRoster shared, @TempDir Path directory) throws Exception {
        roster = shared.process();
        ours = URI.create("http://127.0.0.1:" + shared.ports().config());
        token = api("POST", "tokens", Map.of("description", "compared", "role", "editor", "secrets", true))
                .required("secret").asString();
        repository = new ServedRepository(directory.resolve("repository"));
        String git = "spring.cloud.config.server.git.";
        original = SpringProcess.configServer(directory, git + "uri=" + repository.url(),
                git + "basedir=" + directory.resolve("clone"),
                git + "search-paths=" + String.join(",", SEARCH_PATHS), git + "refresh-rate=3600",
                "encrypt.key=" + SharedRoster.ENCRYPT_KEY);
        original.awaitReady();

        repository.commit(ITEMS);
        repository.branch("unfollowed");
        repository.branch("compared/1");
        repository.commit(files());
        for (Map.Entry<String, String> item : ITEMS.entrySet()) {
            api("PUT", "namespaces/default/configs/" + item.getKey().replace(".yml", ""),
                    Map.of("format", "yaml", "content", item.getValue()));
        }
        api("PUT", "namespaces/compared/git",
                Map.of("url", repository.url(), "branch", "compared/1", "searchPaths", SEARCH_PATHS));
        JsonNode fetched = api("POST", "namespaces/compared/git/fetch", Map.of());
        assertThat(answer(ours, "json", "/vault/dev/compared(_)1")).as("%s", fetched)
                .contains("\"theirs\":\"s3cret\",\"ours\":\"s3cret\"");
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "config/requests.txt", delimiter = '|')
    void answersAlikeOrHasAReason(String type, String request, @Nullable String instead, @Nullable String reason)
            throws Exception {
        String path = request.replace("LABEL", "compared(_)1");

        String theirs = answer(original.address(), type, path);
        String own = answer(ours, type, path);

        if (instead == null) {
            assertThat(own).isEqualTo(theirs);
        } else {
            assertThat(own).as(reason).contains(instead).isNotEqualTo(theirs);
        }
    }

    /** Each server encrypts one value, and both must open both. */
    private Map<String, String> files() throws Exception {
        Map<String, String> files = new HashMap<>();
        try (Stream<Path> paths = Files.walk(FILES)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                files.put(FILES.relativize(path).toString(), Files.readString(path));
            }
        }
        files.put("vault.properties", "theirs={cipher}%s\nours={cipher}%s\nbroken={cipher}00\n"
                .formatted(encrypted(original.address()), encrypted(ours)));
        return files;
    }

    private String encrypted(URI server) throws Exception {
        return http.send(request(server, "/encrypt").header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("s3cret")).build(), BodyHandlers.ofString()).body();
    }

    private String answer(URI server, String type, String path) throws Exception {
        HttpResponse<String> answer = http.send(request(server, path).header("Accept", TYPES.get(type)).build(),
                BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            return "status " + answer.statusCode();
        }
        String body = answer.body();
        return answer.headers().firstValue("Content-Type").orElseThrow().replaceFirst(";.*", "") + "\n"
                + (body.contains("\"propertySources\"") ? comparable((ObjectNode) JSON.readTree(body)) : body);
    }

    private static String comparable(ObjectNode environment) {
        environment.remove("state");
        if (!environment.required("label").asString("").equals("compared/1")) {
            environment.remove("version");
        }
        for (JsonNode source : environment.required("propertySources")) {
            Matcher name = SOURCE.matcher(source.required("name").asString().replaceFirst(" \\(label #\\d\\)", ""));
            assertThat(name.find()).as("%s", source).isTrue();
            ((ObjectNode) source).put("name", name.group(1) + Objects.toString(name.group(2), ""));
        }
        return environment.toString();
    }

    private HttpRequest.Builder request(URI server, String path) {
        return HttpRequest.newBuilder(URI.create(server + path)).header("Authorization", "Bearer " + token)
                .timeout(Duration.ofMinutes(2));
    }

    private JsonNode api(String method, String path, Map<String, Object> body) throws Exception {
        String admin = Base64.getEncoder().encodeToString(("admin:" + roster.adminPassword()).getBytes(UTF_8));
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(roster.address().resolve("/api/v1/" + path))
                        .header("Authorization", "Basic " + admin)
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(JSON.writeValueAsString(body))).build(),
                BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
        return JSON.readTree(answer.body());
    }
}
