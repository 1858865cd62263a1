package dev.roster.server.api.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Page;
import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyCondition;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyLease;
import dev.roster.api.kv.KeyListing;
import dev.roster.api.kv.KeyOperation;
import dev.roster.api.kv.KeyText;
import dev.roster.api.kv.KeyTransactionResult;
import dev.roster.api.security.Quota;
import dev.roster.client.KeyListener;
import dev.roster.client.KeyOperations;
import dev.roster.client.KeyOperations.Sort;
import dev.roster.client.PageRequest;
import dev.roster.client.PutOptions;
import dev.roster.client.RosterRejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keys as Java programs meet them, on a real server. */
class KeysClientTest extends KeysOnServer {
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

    @Test
    void reachesEveryKeyAndKeepsEveryByte() {
        byte[] all = new byte[256];
        IntStream.range(0, all.length).forEach(i -> all[i] = (byte) i);

        for (String key : List.of("/", "/a//b/", "..", "../../users", "a;b%2F?c#d+e&f", "\\x00", "\\xff\\xff",
                "\\xef\\xbf\\xbd", "k".repeat(4000), KeyText.of(all))) {
            assertThat(keys.put(key, all, PutOptions.none().ifAbsent()).key()).isEqualTo(key);
            assertThat(keys.find(key).orElseThrow().bytes()).isEqualTo(all);
            assertThat(keys.list(PageRequest.first().withPrefix(key)).items()).extracting(KeyEntry::key)
                    .containsExactly(key);
            assertThat(keys.delete(key)).isTrue();
            assertThat(keys.delete(key)).isFalse();
        }
    }

    @Test
    void reachesByATransactionWhatIsTooLongForAnAddress() {
        String key = "\\xff".repeat(4000);

        KeyTransactionResult result = keys.transact(List.of(),
                List.of(KeyOperation.put(key, "v"), KeyOperation.get(key)),
                List.of());

        assertThat(result.results().getLast().items()).extracting(KeyEntry::key).containsExactly(key);
    }

    @Test
    void pagesAtOneRevisionInEachOrder() {
        String longest = "c".repeat(4000);
        List.of("b", longest, "a/1", "a/2", "b").forEach(key -> keys.put(key, ""));

        assertThat(pages(keys::listDirectory)).containsExactly("a/ 2", "b", longest);
        assertThat(pages(page -> keys.list(page, Sort.KEY, true))).containsExactly(longest, "b", "a/2", "a/1");
        assertThat(pages(page -> keys.list(page, Sort.CREATED, false))).containsExactly("b", longest, "a/1", "a/2");
        assertThat(pages(page -> keys.list(page, Sort.MODIFIED, true))).containsExactly("b", "a/2", "a/1", longest);
        assertThat(pages(page -> {
            KeyListing listing = keys.list(page);
            keys.delete("b");
            return listing;
        })).containsExactly("a/1", "a/2", "b", longest);
    }

    @Test
    void tellsWhatAKeyWasBefore() {
        long first = keys.put("a", "1").revision();
        keys.delete("a", first);
        keys.put("a", "2");

        Page<KeyChange> newest = keys.history("a", PageRequest.first().withLimit(2));
        Page<KeyChange> rest = keys.history("a", PageRequest.first().withCursor(newest.nextCursor()));

        assertThat(newest.items()).extracting(KeysClientTest::text).containsExactly("a=2", "a gone");
        assertThat(rest.items()).extracting(KeyChange::revision).containsExactly(first);
        assertThat(keys.find("a", first).orElseThrow().value()).isEqualTo("1");
        assertRefused("key-mismatch", () -> keys.delete("a", first));
    }

    @Test
    void makesKeysInOrder() {
        List<String> made = Stream.of("jobs", "jobs/", "jobs").map(in -> keys.append(in, new byte[0], null).key())
                .toList();

        assertThat(made).isSorted().doesNotHaveDuplicates().allMatch(key -> key.matches("jobs/\\d{20}"));
        assertThat(keys.deleteAll("jobs/").deleted()).isEqualTo(3);
    }

    @Test
    void carriesOutOneBranchOfATransaction() {
        List<KeyCondition> when = List.of(KeyCondition.absent("a"));
        List<KeyOperation> then = List.of(KeyOperation.put("a", "1"), KeyOperation.put("ab", new byte[1]));
        List<KeyOperation> otherwise = List.of(KeyOperation.getAll(""), KeyOperation.deleteAll("ab"));

        KeyTransactionResult first = keys.transact(when, then, otherwise);
        KeyTransactionResult second = keys.transact(when, then, otherwise);

        assertThat(List.of(first.succeeded(), second.succeeded())).containsExactly(true, false);
        assertThat(second.results()).extracting(result -> result.count()).containsExactly(2L, 1L);
        assertThat(second.results().getFirst().items()).extracting(KeyEntry::modRevision)
                .containsOnly(first.revision());
        assertThat(keys.compareAndSet("a", "1", "2")).isTrue();
        assertThat(keys.compareAndSet("a", "1", "3")).isFalse();
        assertRefused("invalid-argument",
                () -> keys.transact(List.of(), Collections.nCopies(2, KeyOperation.put("a", "4")), List.of()));
    }

    @Test
    void sharesKeepsRenewsAndRevokesALease() {
        Duration hour = Duration.ofHours(1);
        String lease = keys.grantLease(hour).id();
        PutOptions attached = PutOptions.none().withLease(lease);
        keys.put("a", "1", attached);
        keys.put("b", "1", attached);
        keys.put("detached", "1", attached);
        keys.put("detached", "2");

        assertThat(keys.put("a", "2", PutOptions.none().keepingLease()).lease()).isEqualTo(lease);
        assertThat(keys.put("new", "1", PutOptions.none().keepingLease()).lease()).isNull();
        assertThat(keys.find("b").orElseThrow().ttl()).isEqualTo(hour);
        assertThat(keys.renewLease(lease)).contains(new KeyLease(lease, hour, hour));
        assertThat(keys.findLease(lease).orElseThrow().remaining()).isPositive();
        assertThat(client.inNamespace("keys-api-other").keys().revokeLease(lease)).isFalse();

        assertThat(keys.revokeLease(lease)).isTrue();

        assertThat(pages(keys::list)).containsExactly("detached", "new");
        assertThat(keys.renewLease(lease)).isEmpty();
        assertRefused("lease-not-found", () -> keys.put("b", "2", attached));
    }

    @Test
    void renewsATimeToLiveThatAnEditHasKept() {
        String lease = keys.put("a", "1", PutOptions.none().withTtl(Duration.ofHours(1))).lease();

        keys.put("a", "2", PutOptions.none().keepingLease());

        assertThat(keys.renewLease(lease)).isPresent();
        assertThat(keys.find("a").orElseThrow().lease()).isEqualTo(lease);
        assertRefused("lease-not-found", () -> keys.put("b", "1", PutOptions.none().withLease(lease)));
    }

    @Test
    void holdsANamespaceToItsQuota() {
        assertThat(read(send(json(at("quota"), "PUT", "{\"keyBytes\":1000}")), Quota.class).keyBytes()).isEqualTo(1000);

        assertRefused("conflict", () -> keys.put("a", "x".repeat(2000)));
    }

    @Test
    void showsAndChangesOnlyWhatIsGranted() throws InterruptedException {
        keys.put("/theirs", "1");
        KeyOperations mine = granted("application", "/mine/*");

        mine.put("/mine/a", "1");
        mine.watchAll("/", null, new Recorder());

        assertThat(pages(mine::list)).containsExactly("/mine/a");
        assertThat(told.take()).isEqualTo("forbidden");
        List.<Runnable>of(() -> mine.find("/theirs"), () -> mine.put("/theirs", "2"), () -> mine.deleteAll("/"),
                () -> mine.history("/theirs", PageRequest.first()),
                () -> mine.transact(List.of(KeyCondition.exists("/theirs")), List.of(), List.of()))
                .forEach(call -> assertRefused("forbidden", call));
    }

    @Test
    void watchesWhatIsThereAndThenEveryChangeAndExpiry() throws InterruptedException {
        keys.put("/w/a", "1");
        keys.watchAll("/w/", null, new Recorder());
        assertThat(told.take()).isEqualTo("snapshot [/w/a]");

        keys.put("/x", "1");
        keys.transact(List.of(), List.of(KeyOperation.delete("/w/a"), KeyOperation.put("/w/b", "2")), List.of());
        keys.put("/w/c", "3", PutOptions.none().withTtl(Duration.ofSeconds(1)));

        assertThat(List.of(told.take(), told.take(), told.take())).containsExactly("[/w/a gone, /w/b=2]", "[/w/c=3]",
                "[/w/c gone]");
    }

    @Test
    void tellsEachWatchFromARevisionItsOwnPartOfAChange() throws InterruptedException {
        long since = keys.transact(List.of(), List.of(KeyOperation.put("a", "1"), KeyOperation.put("ab", "2")),
                List.of()).revision() - 1;

        keys.watch("a", since, new Recorder());
        assertThat(told.take()).isEqualTo("[a=1]");
        keys.watch("ab", since, new Recorder());
        assertThat(told.take()).isEqualTo("[ab=2]");
    }

    private static List<String> pages(Function<PageRequest, KeyListing> list) {
        List<String> names = new ArrayList<>();
        String cursor = null;
        do {
            KeyListing page = list.apply(new PageRequest(null, 1, cursor));
            page.directories().forEach(directory -> names.add(directory.prefix() + " " + directory.count()));
            page.items().forEach(entry -> names.add(entry.key()));
            cursor = page.nextCursor();
        } while (cursor != null);
        return names;
    }

    private static String text(KeyChange change) {
        return change.key() + (change.entry() == null ? " gone" : "=" + change.entry().value());
    }

    private final class Recorder implements KeyListener {
        @Override
        public void onSnapshot(long revision, List<KeyEntry> all) {
            told.add("snapshot " + all.stream().map(KeyEntry::key).toList());
        }

        @Override
        public void onChange(long revision, List<KeyChange> changes) {
            told.add(changes.stream().map(KeysClientTest::text).toList().toString());
        }

        @Override
        public void onRefused(RosterRejectedException reason) {
            told.add(reason.problem().code());
        }
    }
}
