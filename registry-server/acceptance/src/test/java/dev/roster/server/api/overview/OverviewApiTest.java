package dev.roster.server.api.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigHit;
import dev.roster.api.config.ConfigSummary;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.overview.HitCount;
import dev.roster.api.overview.InstanceHit;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.api.overview.RecentChanges;
import dev.roster.api.overview.SearchResult;
import dev.roster.api.registry.ServiceHistory;
import dev.roster.api.registry.ValueCount;
import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has a namespace in which two teams have the same things, and a user who may read those of one team. */
class OverviewApiTest extends ServerTest {
    private static final String PASSWORD = "correct horse battery";
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    private final String namespace = "overview-test-" + NAMESPACES.incrementAndGet();
    private final String base = "/api/v1/namespaces/" + namespace;

    @BeforeEach
    void furnish() {
        Awaitility.await("a member follows instances once it has caught up").atMost(PATIENCE).until(() -> {
            Instant asked = Instant.now();
            return read(send(asAdmin(base + "/recent-changes")), RecentChanges.class).instancesSince()
                    .isBefore(asked.minusMillis(1));
        });
        send(json(asAdmin("/api/v1/users/" + namespace), "PUT",
                "{\"role\":\"none\",\"password\":\"" + PASSWORD + "\"}"));
        write("PUT", "/grants/user:" + namespace, null, Stream.of("services", "items", "keys")
                .map(kind -> "{'role':'reader','kind':'" + kind + "','name':'cart*'}")
                .collect(Collectors.joining(",", "{'grants':[", "]}")));
        furnish("cart", 1);
        furnish("vault", 2);
    }

    private void furnish(String team, int changeSet) {
        write("PUT", "/services/" + team + "/definition", null, "{'owner':'" + team + "-team'}");
        for (String id : List.of("Node-1", "Node-2")) {
            write("PUT", "/services/" + team + "/instances/" + id, null,
                    "{'host':'redis-1.internal','port':6379,'persistent':true,'status':'down'}");
        }
        write("PUT", "/configs/" + team, null,
                "{'format':'yaml','content':'spring:\\n  cache:\\n    hosts: [Redis-1.internal]'}");
        write("PUT", "/configs/" + team + "/details", null, "{'owner':'" + team + "-team'}");
        write("PUT", "/config-reports/" + team, null,
                "{'application':'%1$s','items':[{'name':'%1$s','fetchedVersion':1,'errors':[{'message':'too big'}]}]}"
                        .formatted(team));
        write("POST", "/configs/" + team + "/gray-releases", "*",
                "{'format':'yaml','content':'a: 2','automatic':false,'steps':[{'percentage':10}]}");
        write("POST", "/change-sets", null, "{'title':'" + team + " limits'}");
        write("PUT", "/change-sets/" + changeSet + "/drafts/" + team + "-limits", "*",
                "{'action':'publish','baseVersion':0,'format':'yaml','content':'a: 1'}");
        write("POST", "/change-sets/" + changeSet + "/actions", "*",
                "{'action':'request_review','publishAt':'" + Instant.now().plus(Duration.ofDays(1)) + "'}");
    }

    @Test
    void findsAndCountsWhatTheCallerMayRead() {
        assertThat(search("REDIS-1").counts()).containsExactly(new HitCount(namespace, 0, 4, 0, 2, 0));
        assertThat(asTeam("/api/v1/search?text=REDIS-1", SearchResult.class)).satisfies(found -> {
            assertThat(found.counts()).containsExactly(new HitCount(namespace, 0, 2, 0, 1, 0));
            assertThat(found.searchedItems()).isEqualTo(1);
            assertThat(found.properties()).extracting(ConfigHit::name, ConfigHit::line, ConfigHit::path)
                    .containsExactly(tuple("cart", 3, "spring.cache.hosts[0]"));
        });
        assertThat(search("aul").counts()).containsExactly(new HitCount(namespace, 1, 0, 1, 0, 0));
        assertThat(asTeam("/api/v1/search?text=aul", SearchResult.class).counts()).isEmpty();
        assertThat(search("internal:6379&offset=1&limit=2").instances())
                .extracting(InstanceHit::service, InstanceHit::id)
                .containsExactly(tuple("cart", "Node-2"), tuple("vault", "Node-1"));
        assertThat(search("node-2").instances()).hasSize(2);
        assertThat(List.of("ing.cache.ho", "spring.*.hosts", "hosts%5B0%5D"))
                .allSatisfy(path -> assertThat(search(path).properties()).hasSize(2));
    }

    @Test
    void searchesMuchInPartsAndSecretsNever() {
        write("PUT", "/configs/a-cart", null, "{'format':'text','content':'cart\\n" + "x".repeat(1_000_000) + "'}");
        write("PUT", "/configs/z", null, "{'format':'properties','content':'user=cart\\npassword={secret}cart'}");

        SearchResult first = search("cart");
        SearchResult rest = search("cart&cursor=" + first.nextCursor());

        assertThat(first.items()).extracting(ConfigSummary::name).containsExactly("cart", "a-cart");
        assertThat(first.properties()).extracting(ConfigHit::name).containsExactly("a-cart");
        assertThat(rest.counts()).containsExactly(new HitCount(namespace, 0, 0, 0, 1, 0));
        assertThat(rest.nextCursor()).isNull();
        assertThat(search("password").properties()).extracting(ConfigHit::value).containsExactly("{cipher}***");
        assertThat(search("rs1.").counts()).isEmpty();
    }

    @Test
    void tellsWhatNeedsAttentionOfEverybodyOrOfOneTeam() {
        Overview all = read(send(asAdmin(base + "/overview?limit=0")), Overview.class);
        Overview owned = read(send(asAdmin(base + "/overview?owner=vault-team")), Overview.class);
        Overview seen = asTeam(base + "/overview", Overview.class);

        assertThat(all.counts())
                .isEqualTo(new OverviewCounts(2, 2, 4, 0, 2, 2, 0, 2, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        assertThat(all.services()).isEmpty();
        assertThat(owned.counts().attention()).isEqualTo(2);
        assertThat(owned.grayReleases()).extracting(GrayRelease::name).containsExactly("vault");
        assertThat(owned.owners().most()).containsExactly(new ValueCount("cart-team", 2),
                new ValueCount("vault-team", 2));
        assertThat(seen.counts())
                .isEqualTo(new OverviewCounts(1, 1, 2, 0, 1, 1, 0, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        assertThat(seen.changeSets().getFirst().publishAt()).isNotNull();
    }

    @Test
    void tellsReadersWhatHasChanged() {
        write("POST", "/change-sets/1/actions", "*", "{'action':'reopen'}");
        write("POST", "/change-sets/1/actions", "*", "{'action':'publish'}");
        write("POST", "/configs/cart/gray-releases/2/actions", "*", "{'action':'abort'}");
        write("POST", "/configs/vault/gray-releases/2/actions", "*", "{'action':'abort'}");
        write("DELETE", "/configs/cart?confirm=cart", "*", "");
        write("PUT", "/maintenance/10.0.0.9", null, "{}");

        Awaitility.await("changes of instances are noted a moment later").atMost(PATIENCE)
                .untilAsserted(() -> assertThat(asTeam(base + "/recent-changes", RecentChanges.class).changes())
                        .extracting(change -> change.kind() + " " + change.name() + " " + change.number())
                        .containsExactly("MAINTENANCE 10.0.0.9 0", "VERSION cart 3", "GRAY_RELEASE cart 2",
                                "CHANGE_SET cart limits 1",
                                "GRAY_RELEASE cart 2", "VERSION cart 1", "INSTANCES cart 2"));
        write("DELETE", "/configs/vault?confirm=vault", "*", "");
        assertThat(asTeam(base + "/configs?deleted=true", Page.class).toString()).contains("name=cart,")
                .doesNotContain("cart-limits");
        assertThat(asTeam(base + "/services/cart/history", ServiceHistory.class).changes()).hasSize(2);
        assertThat(send(as(get(base + "/services/vault/history"), namespace, PASSWORD)).statusCode()).isEqualTo(403);
        assertThat(send(asAdmin(base + "/change-sets?pending=true")).body()).contains("vault-limits")
                .doesNotContain("cart");
        assertThat(send(asAdmin(base + "/change-sets?item=cart-limits")).body()).contains("cart-limits")
                .doesNotContain("vault");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"queues | items | {'value':'a'} | oldestOfferedAt",
            "counters | add | {} | value=1"})
    void listsQueuesAndCountersPageByPage(String kind, String action, String body, String told) {
        Stream.of("cart", "cart-2", "vault")
                .forEach(name -> write("POST", "/" + kind + "/" + name + "/" + action, null, body));

        Page<?> first = asTeam(base + "/" + kind + "?limit=1", Page.class);
        Page<?> last = asTeam(base + "/" + kind + "?limit=1&cursor=" + first.nextCursor(), Page.class);

        assertThat(first.items().toString()).contains("name=cart,", told);
        assertThat(last.items().toString()).contains("name=cart-2,");
        assertThat(last.nextCursor()).isNull();
        Page<?> some = asTeam(base + "/" + kind + "?prefix=cart-", Page.class);
        assertThat(some.items()).hasSize(1);
    }

    private SearchResult search(String text) {
        return read(send(asAdmin("/api/v1/search?namespace=" + namespace + "&text=" + text)), SearchResult.class);
    }

    private <T> T asTeam(String path, Class<T> type) {
        HttpResponse<String> answer = send(as(get(path), namespace, PASSWORD));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body()).doesNotContain("vault");
        return read(answer, type);
    }

    private void write(String method, String path, @Nullable String ifMatch, String body) {
        HttpRequest.Builder request = json(asAdmin(base + path), method, body.replace('\'', '"'));
        HttpResponse<String> answer = send(ifMatch == null ? request : request.header("If-Match", ifMatch));
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isBetween(200, 204);
    }
}
