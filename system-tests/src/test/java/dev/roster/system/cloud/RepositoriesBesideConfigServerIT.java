package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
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
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Whole repositories, read through Git by the real Config server and by Roster. Every application and profile that
 * their files suggest must have the same sources, in the same order, with the same values, by branch and by tag.
 *
 * <p>The property {@code config.repositories} names a folder with working trees of other people's repositories.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@Tag("long")
class RepositoriesBesideConfigServerIT {
    private static final String REPOSITORIES = System.getProperty("config.repositories", "");
    private static final List<String> SEARCH_PATHS = List.of("/{application}", "./config", "teams/**",
            "{application}-{profile}", "apps/{application}*", "**/shared", "zone?", "linked");
    private static final Pattern DOCUMENT = Pattern.compile("([\\w-]+)\\.(?:ya?ml|properties)");
    private static final Pattern PROFILE = Pattern.compile("(?:on-profile|profiles) *[:=] *['\"]?(\\w[\\w-]*)");
    private static final JsonMapper JSON = JsonMapper.shared();

    @AutoClose
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    @AutoClose
    private ServedRepository repository;
    @AutoClose
    private SpringProcess original;
    @AutoClose
    private RosterProcess roster;
    private URI ours;
    private Path layouts;

    private enum Result {
        EQUAL,
        /** Spring Boot cannot load a file of the application, and both servers return an error. */
        BOTH_FAIL,
        /** Equal once Config server's values are decoded again: it reads UTF-8 properties as ISO 8859-1. */
        UTF_8_PROPERTIES, DIFFERENT
    }

    @BeforeAll
    void startBoth(@TempDir Path directory) throws Exception {
        layouts = writeLayouts(directory.resolve("layouts"));
        repository = new ServedRepository(directory.resolve("repository"));
        repository.commit(Map.of("application.yml", "a: 1"));
        for (Path tree : Stream.concat(Stream.of(layouts), trees().stream()).toList()) {
            repository.commitCopy(tree.getFileName().toString(), tree);
        }
        String git = "spring.cloud.config.server.git.";
        original = SpringProcess.configServer(directory, git + "uri=" + repository.url(),
                git + "basedir=" + directory.resolve("clone"), git + "search-paths=" + String.join(",", SEARCH_PATHS),
                git + "refresh-rate=3600", "spring.cloud.config.server.encrypt.enabled=false");
        RosterProcessBuilder builder = RosterProcess.builder().property("roster.git.allowed-urls", "http://127.0.0.1:")
                .property("roster.git.allowed-addresses", "127.0.0.1");
        ours = URI.create("http://127.0.0.1:" + ProtocolPorts.enable(builder).config());
        roster = builder.build().start().awaitReady();
        original.awaitReady();
        follow("default", "main");
    }

    @Test
    void searchPathsAndLinksFindTheSameFiles() throws Exception {
        assertThat(compare(layouts)).containsOnlyKeys(Result.EQUAL, Result.BOTH_FAIL);
    }

    @TestFactory
    Stream<DynamicTest> everyApplicationAndProfileIsEqual() throws IOException {
        assumeFalse(trees().isEmpty(), "needs -Dconfig.repositories=<folder with clones>");
        return trees().stream().map(tree -> DynamicTest.dynamicTest(tree.getFileName().toString(),
                () -> assertThat(compare(tree)).containsKey(Result.EQUAL).doesNotContainKey(Result.DIFFERENT)));
    }

    private static List<Path> trees() throws IOException {
        try (Stream<Path> folders = REPOSITORIES.isEmpty() ? Stream.empty() : Files.list(Path.of(REPOSITORIES))) {
            return folders.filter(Files::isDirectory).sorted().toList();
        }
    }

    private static Path writeLayouts(Path tree) throws IOException {
        for (String folder : List.of("", "orders", "orders-dev", "config", "teams", "teams/red", "teams/red/deep",
                "teams/red-2", "apps/orders", "apps/orders-v2", "shared", "a/b/shared", "zone1", "zone10", "target")) {
            for (String file : List.of("application.yml", "orders-dev.properties")) {
                Files.writeString(Files.createDirectories(tree.resolve(folder)).resolve(file),
                        "from: " + folder + "/" + file);
            }
        }
        Files.createSymbolicLink(tree.resolve("linked"), Path.of("target"));
        Files.createSymbolicLink(tree.resolve("teams/blue"), Path.of("../zone10"));
        Files.writeString(tree.resolve("billing.properties"), "a=1\nb=2\na=3\n");
        Files.writeString(tree.resolve("twice.yml"), "a: 1\na: 2\n");
        return tree;
    }

    private Map<Result, Integer> compare(Path tree) throws Exception {
        String branch = tree.getFileName().toString();
        JsonNode status = follow(branch.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-"), branch);
        Map<Result, Integer> results = new EnumMap<>(Result.class);
        for (String request : requests(tree)) {
            String path = "/" + request + "/" + branch;
            List<String> theirs = sources(original.address(), path);
            List<String> own = sources(ours, path);
            Result result = judge(theirs, own);
            if (result == Result.DIFFERENT) {
                System.out.println(path + "\n  Config server: " + theirs + "\n  Roster: " + own);
            }
            results.merge(result, 1, Integer::sum);
            assertThat(sources(ours, path + "-tag")).as("%s by its tag", path).isEqualTo(own);
        }
        System.out.println(
                "Compared " + branch + ": " + results + ", broken files: " + status.path("failure").path("faults"));
        return results;
    }

    private static Result judge(@Nullable List<String> theirs, @Nullable List<String> own) {
        if (Objects.equals(theirs, own)) {
            return theirs == null ? Result.BOTH_FAIL : Result.EQUAL;
        }
        return theirs != null && theirs.stream().map(RepositoriesBesideConfigServerIT::asUtf8).toList().equals(own)
                ? Result.UTF_8_PROPERTIES
                : Result.DIFFERENT;
    }

    private static String asUtf8(String text) {
        return Pattern.compile("[\\xC2-\\xF4][\\x80-\\xBF]+").matcher(text)
                .replaceAll(bytes -> new String(bytes.group().getBytes(ISO_8859_1), UTF_8));
    }

    /** Splits each file name at each hyphen, and combines each application with each shared or inline profile. */
    private static Set<String> requests(Path tree) throws IOException {
        Set<String> requests = new TreeSet<>();
        Set<String> applications = new TreeSet<>(Set.of("unknown"));
        Set<String> profiles = new TreeSet<>(Set.of("default"));
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.map(tree::relativize).toList()) {
                Matcher document = DOCUMENT.matcher(file.getFileName().toString());
                if (!document.matches() || file.toString().startsWith(".")) {
                    continue;
                }
                String name = document.group(1);
                applications
                        .add(file.getNameCount() > 1 ? file.getName(0).toString() : name.replaceFirst("-default$", ""));
                for (int at = name.indexOf('-'); at > 0; at = name.indexOf('-', at + 1)) {
                    requests.add(name.substring(0, at) + "/" + name.substring(at + 1));
                }
                if (name.startsWith("application-")) {
                    profiles.add(name.substring(name.indexOf('-') + 1));
                }
                PROFILE.matcher(Files.readString(tree.resolve(file), ISO_8859_1)).results()
                        .forEach(found -> profiles.add(found.group(1)));
            }
        }
        applications.forEach(application -> profiles.forEach(profile -> requests.add(application + "/" + profile)));
        return requests;
    }

    /** Returns the properties of each source as JSON, null for a server error. */
    private @Nullable List<String> sources(URI server, String path) throws Exception {
        HttpResponse<String> response = http.send(request(server, path).build(), BodyHandlers.ofString());
        if (response.statusCode() >= 500) {
            return null;
        }
        assertThat(response.statusCode()).as("%s%s: %s", server, path, response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).required("propertySources").valueStream()
                .map(source -> source.required("source").toString()).toList();
    }

    private JsonNode follow(String namespace, String branch) throws Exception {
        api("PUT", namespace + "/git", Map.of("url", repository.url(), "branch", branch, "searchPaths", SEARCH_PATHS,
                "tagsAndCommits", true, "pollInterval", "P1D"));
        return api("POST", namespace + "/git/fetch", Map.of());
    }

    private JsonNode api(String method, String path, Map<String, Object> body) throws Exception {
        HttpResponse<String> response = http.send(
                request(roster.address(), "/api/v1/namespaces/" + path).header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(JSON.writeValueAsString(body))).build(),
                BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body());
    }

    private HttpRequest.Builder request(URI server, String path) {
        String admin = Base64.getEncoder().encodeToString(("admin:" + roster.adminPassword()).getBytes(UTF_8));
        return HttpRequest.newBuilder(server.resolve(path)).header("Authorization", "Basic " + admin)
                .header("Accept", "application/json").timeout(Duration.ofMinutes(2));
    }
}
