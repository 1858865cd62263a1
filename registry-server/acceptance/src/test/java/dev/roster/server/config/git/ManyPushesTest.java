package dev.roster.server.config.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.GitRemark;
import dev.roster.api.config.GitStatus;
import dev.roster.server.ServerTest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Pushes, some broken and some forced, while the namespace is read: by clients of the API, and at every revision of the store. Each sees
 * the files of exactly one good commit. The full size is {@code -Dgit.files=2000 -Dgit.pushes=200}.
 */
class ManyPushesTest extends ServerTest {
    private static final int FILES = Integer.getInteger("git.files", 300);
    private static final int PUSHES = Integer.getInteger("git.pushes", 10);
    private static final NamespaceName NAMESPACE = new NamespaceName("many-pushes");
    private static final String HERE = "/api/v1/namespaces/" + NAMESPACE;
    private static final String SECRET = "sixteen characters";
    private static final String BROKEN = "a: 1\nb: c: d\n";

    private final long seed = Long.getLong("git.seed", new Random().nextLong());
    private final Random random = new Random(seed);
    private final GitHost host = new GitHost();
    /** The texts by path of every commit. */
    private final Map<String, Map<String, String>> trees = new ConcurrentHashMap<>();
    private final List<String> commits = new ArrayList<>();
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private final Set<String> published = new HashSet<>();
    /** Each push sets off a read of the whole namespace, which races with its publication. */
    private final Semaphore reads = new Semaphore(0);
    private volatile boolean pushing = true;
    private long checked;

    @Autowired
    private Store store;

    @AfterEach
    void stop() {
        send(admin("/git").DELETE());
        host.close();
        System.out.printf("Seed %d, %d files, %d pushes, %d commits published: %s%n", seed, FILES, PUSHES,
                published.size(), counts);
    }

    @Test
    void readersAlwaysSeeExactlyOneGoodCommit() throws Exception {
        Map<String, String> first = IntStream.range(0, FILES).boxed()
                .collect(Collectors.toMap(ManyPushesTest::path, _ -> "push: 0\n"));
        commits.add(host.commit(first));
        trees.put(host.head(), first);
        send(json(admin("/git"), "PUT",
                "{\"url\": \"%s\", \"webhookSecret\": \"%s\", \"allOrNothing\": true}".formatted(host.httpUrl(),
                        SECRET)));
        fetchAndCheck();
        checked = store.view().revision().value();

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<Void>> readers = List.of(threads.submit(this::readAll), threads.submit(this::readAll));
            try {
                IntStream.rangeClosed(1, PUSHES).forEach(this::push);
            } finally {
                pushing = false;
                reads.release(readers.size());
            }
            for (Future<Void> reader : readers) {
                reader.get();
            }
        }
        assertThat(published).hasSizeGreaterThan(PUSHES / 3);
    }

    private void push(int number) {
        String earlier = commits.get(random.nextInt(Math.max(1, commits.size() - 1)));
        host.force("main", switch (number % 10) {
            case 3, 8 -> count("broken", prepare(host.head(), number, true));
            case 5 -> count("forced with a new commit", prepare(earlier, number, false));
            case 7 -> count("forced back", earlier);
            default -> count("plain", prepare(host.head(), number, false));
        });
        assertThat(send(json(get(HERE + "/git/webhook").header("X-Gitlab-Token", SECRET), "POST", "{}")).statusCode())
                .isEqualTo(204);
        reads.release();
        // Some are left to the webhook, and so may be overtaken by the next.
        if (number % 7 != 1) {
            fetchAndCheck();
        }
        checkEveryRevision();
    }

    /** Mends what is broken, then changes, adds and deletes files: a few, and now and then most. */
    private String prepare(String parent, int number, boolean breaks) {
        Map<String, String> tree = new HashMap<>(trees.get(parent));
        Map<String, String> changes = new HashMap<>();
        String text = "push: " + number + "\n";
        tree.keySet().stream().filter(path -> tree.get(path).equals(BROKEN)).forEach(path -> changes.put(path, text));
        random.ints(number % 50 == 2 ? 2 * FILES : 2 + random.nextInt(30), 0, FILES + FILES / 20)
                .forEach(file -> changes.put(path(file), random.nextInt(20) == 0 ? GitHost.DELETED : text));
        if (breaks) {
            changes.put(path(random.nextInt(FILES)), BROKEN);
        }
        tree.putAll(changes);
        tree.values().removeIf(GitHost.DELETED::equals);
        commits.add(host.prepare(parent, changes));
        trees.put(commits.getLast(), tree);
        return commits.getLast();
    }

    private void fetchAndCheck() {
        HttpResponse<String> answer = await("a turn beside the leader's own fetch").pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10)).atMost(PATIENCE.multipliedBy(4))
                .until(() -> send(admin("/git/fetch").POST(BodyPublishers.noBody())), one -> one.statusCode() != 503);
        GitStatus status = read(answer, GitStatus.class);
        Map<String, String> tree = trees.get(host.head());
        if (tree.containsValue(BROKEN)) {
            assertThat(count("refusals", status.failure()).faults())
                    .extracting(fault -> tree.get(fault.file()), GitRemark::line).containsExactly(tuple(BROKEN, 2));
        } else {
            assertThat(status.failure()).isNull();
            assertThat(status.commit().id()).isEqualTo(host.head());
        }
    }

    private void checkEveryRevision() {
        for (long last = store.view().revision().value(); checked <= last; checked++) {
            ReadView view = count("revisions", store.viewAt(new Revision(checked)));
            ConfigView items = new ConfigView(view);
            String commit = GitTree.find(view, NAMESPACE).orElseThrow().commit();
            Map<String, String> seen = items.itemKeys(NAMESPACE, null, _ -> true, 2 * FILES).stream()
                    .collect(Collectors.toMap(item -> item.name() + ".yaml", item -> items.getRelease(item).content()));
            assertThat(seen).as("revision %d", checked).isEqualTo(trees.get(commit)).doesNotContainValue(BROKEN);
            published.add(commit);
        }
    }

    private Void readAll() throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            do {
                reads.acquire();
                Map<String, String> seen = unpack(
                        client.send(admin("/config-export").build(), BodyHandlers.ofByteArray()).body());
                assertThat(count("whole reads", seen)).doesNotContainValue(BROKEN).matches(trees::containsValue,
                        "the files of one commit");
            } while (pushing);
        }
        return null;
    }

    private static Map<String, String> unpack(byte[] export) throws IOException {
        Map<String, String> files = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(export))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName().substring(entry.getName().lastIndexOf('/') + 1),
                        new String(zip.readAllBytes(), UTF_8));
            }
        }
        files.keySet().removeIf(name -> !name.startsWith("app"));
        return files;
    }

    private <T> T count(String what, T value) {
        counts.merge(what, 1, Integer::sum);
        return value;
    }

    private static String path(int file) {
        return "app" + file + ".yaml";
    }

    private HttpRequest.Builder admin(String path) {
        return withToken(get(HERE + path), adminToken());
    }
}
