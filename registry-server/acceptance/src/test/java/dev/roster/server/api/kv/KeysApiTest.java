package dev.roster.server.api.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.api.Problem;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyListing;
import dev.roster.api.kv.KeyTrees;
import dev.roster.api.kv.KeyWritten;
import dev.roster.api.kv.KeysDeleted;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Keys as curl meets them. */
class KeysApiTest extends KeysOnServer {

    @ParameterizedTest
    @ValueSource(strings = {"application/x-www-form-urlencoded", "application/json", "multipart/form-data; boundary=x",
            "text/html; charset=utf-16"})
    void takesTheBodyAsTheValueWhateverItIsCalled(String type) {
        String value = "ttl=1&b=%zz+ü";

        for (String method : List.of("PUT", "POST")) {
            HttpResponse<String> written = send(
                    at("keys/a/b").header("Content-Type", type).method(method, BodyPublishers.ofString(value)));
            assertThat(written.statusCode()).as(written.body()).isEqualTo(201);

            HttpResponse<String> raw = send(at("keys/" + read(written, KeyWritten.class).key() + "?raw"));
            assertThat(raw.body()).isEqualTo(value);
            assertThat(raw.headers().firstValue("Content-Type")).hasValue("application/octet-stream");
        }
    }

    @Test
    void takesThePathAsTheKeyToTheLetter() {
        List.of("a", "a/", "a/b.json", "a%20b+c", "%C3%BC", "-").forEach(path -> put("keys/" + path, ""));

        assertThat(names("keys")).containsExactly("-", "a", "a b+c", "a/", "a/b.json", "ü");
    }

    @Test
    void saysHowToNameAKeyThatNoPathCarries() {
        for (String path : List.of("keys//a", "keys/a;b", "keys/a/../b")) {
            assertThat(problem(put(path, "1")).detail()).contains("/keys/-?key=");
        }
        assertThat(names("keys")).isEmpty();
    }

    @Test
    void changesNothingForWhoAcceptsNoJson() {
        assertThat(put("keys/a", "1", "Accept", "text/plain").statusCode()).isEqualTo(406);
        assertThat(names("keys")).isEmpty();
    }

    @Test
    void comparesAndSetsByEntityTag() {
        assertThat(put("keys/a", "0", "If-Match", "*").statusCode()).isEqualTo(412);
        String first = tag(put("keys/a", "1", "If-None-Match", "*"));
        assertThat(put("keys/a", "0", "If-None-Match", "*").statusCode()).isEqualTo(412);
        assertThat(put("keys/a", "0", "If-Match", "W/" + first).statusCode()).isEqualTo(412);
        assertThat(send(at("keys/a").header("If-None-Match", first)).statusCode()).isEqualTo(304);

        HttpResponse<String> second = put("keys/a", "2", "If-Match", "\"other\", \"1\", " + first);
        HttpResponse<String> stale = put("keys/a", "0", "If-Match", first);

        assertThat(second.statusCode()).isEqualTo(200);
        assertThat(problem(stale).code()).isEqualTo("key-mismatch");
        assertThat(tag(stale)).isEqualTo(tag(second));
        assertThat(put("keys/a", "0", "If-None-Match", tag(second)).statusCode()).isEqualTo(412);
        assertThat(send(at("keys/a?raw")).body()).isEqualTo("2");
    }

    @Test
    void comparesAndSetsByValue() {
        put("keys/a", "one two");

        assertThat(put("keys/a?ifValue=one", "x").statusCode()).isEqualTo(412);
        assertThat(put("keys/a?ifValue=one+two", "").statusCode()).isEqualTo(200);
        assertThat(send(at("keys/a?ifValue=x").DELETE()).statusCode()).isEqualTo(412);
        assertThat(send(at("keys/a?ifValue=").DELETE()).statusCode()).isEqualTo(204);
        assertThat(put("keys/a?ifValue=", "x").statusCode()).isEqualTo(412);
        assertThat(problem(send(at("keys/a"))).code()).isEqualTo("key-not-found");
    }

    @Test
    void deletesAPrefixOnlyIfNothingWasWrittenSinceItWasSeen() {
        long seen = keys.put("a/1", "").revision();
        long later = keys.put("a/2", "").revision();
        keys.put("b", "");

        assertThat(send(at("keys?prefix=a/&unchangedSince=" + seen).DELETE()).statusCode()).isEqualTo(412);
        assertThat(read(send(at("keys?prefix=a/&unchangedSince=" + later).DELETE()), KeysDeleted.class).deleted())
                .isEqualTo(2);
        assertThat(names("keys")).containsExactly("b");
    }

    @Test
    void filtersCountsAndCutsBetweenCharacters() {
        long first = keys.put("a", "größe").revision();
        put("keys/b?ttl=3600", "needle");

        KeyListing page = read(send(at("keys?valueBytes=3&limit=1&count")), KeyListing.class);

        assertThat(page.items()).extracting(KeyEntry::value, KeyEntry::size).containsExactly(tuple("gr", 7));
        assertThat(page.count()).isEqualTo(2);
        for (String filter : List.of("contains=eed", "leased=true", "changedAfter=" + first)) {
            assertThat(names("keys?" + filter)).as(filter).containsExactly("b");
        }
        assertThat(names("keys?tree=etcd-v2")).isEmpty();
        assertThat(read(send(at("key-trees")), KeyTrees.class).trees())
                .startsWith(new KeyTrees.KeyTreeSummary("keys", true, 2, 1));
    }

    @Test
    void readsWhatClientsOfEtcdV2HaveWritten() {
        String key = "/" + namespace;
        URI node = URI.create("http://127.0.0.1:" + etcdPort() + "/v2/keys" + key);
        String path = "/api/v1/namespaces/default/keys/-?key=" + key;
        send(asAdmin("").uri(node).header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(BodyPublishers.ofString("value=up&ttl=3600")));

        assertThat(read(send(asAdmin(path + "&tree=etcd-v2")), KeyEntry.class))
                .extracting(KeyEntry::value, KeyEntry::ttl).containsExactly("up", Duration.ofHours(1));
        assertThat(send(asAdmin(path)).statusCode()).isEqualTo(404);

        send(asAdmin("").uri(node).DELETE());
    }

    @Test
    void takesValuesUpToTheLimit(@Autowired MeterRegistry meters) {
        String largest = "x".repeat(1536 * 1024);

        assertThat(put("keys/a", largest).statusCode()).isEqualTo(201);
        assertThat(problem(put("keys/a", largest + "x")).detail()).startsWith("value: ");
        assertThat(send(at("keys/a?raw")).body()).hasSameSizeAs(largest);
        Awaitility.await("the memory of the answer is given back").atMost(PATIENCE)
                .until(() -> meters.get("roster.bodies.memory").gauge().value() < largest.length());
    }

    @Test
    void auditsTheKeyAndNeverItsValue() {
        keys.put("/audited", "not for the log");

        Awaitility.await("the entry").atMost(PATIENCE).untilAsserted(
                () -> assertThat(send(asAdmin("/api/v1/audit?action=key.put&namespace=" + namespace)).body())
                        .contains("\"key\":\"/audited\"").doesNotContain("not for the log"));
    }

    @Test
    void namesWhatIsWrongAndChangesNothing() {
        keys.put("a", "1");

        """
                key                 PUT keys/
                key                 PUT keys/a?key=b
                key                 PUT keys/-?key=
                key                 PUT keys/LONG
                tll                 PUT keys/a?tll=5
                ttl                 PUT keys/a?ttl=5&ttl=6
                ttl                 PUT keys/a?ttl=0
                ttl                 PUT keys/a?ttl=PT1.5S
                ttl                 PUT keys/a?ttl=5&lease=1f
                lease               PUT keys/a?lease=0
                tree                PUT keys/a?tree=etcd-v2
                tree                GET keys/a?tree=oak
                revision            GET keys/a?revision=-1
                revision            GET keys/a?revision=9000000000000
                raw                 GET keys/a?raw=yes
                delimiter           GET keys?delimiter=:
                cursor              GET keys?cursor=x
                prefix              DELETE keys
                prefix              DELETE keys?prefix=
                prefix              DELETE keys?prefix=a&all=true
                when[0]             POST key-transactions {"when":[{"key":"a"}]}
                when[0]             POST key-transactions {"when":[{"key":"a","value":"1","version":1}]}
                then[0].action      POST key-transactions {"then":[{"key":"a"}]}
                then[0].value       POST key-transactions {"then":[{"action":"put","key":"a"}]}
                then[0].valueBase64 POST key-transactions {"then":[{"action":"put","key":"a","valueBase64":"?"}]}
                then[0]             POST key-transactions {"then":[{"action":"delete","key":"a","value":"2"}]}
                otherwise[0].prefix POST key-transactions {"otherwise":[{"action":"delete","prefix":""}]}
                """.lines().forEach(line -> {
            String[] words = line.replace("LONG", "k".repeat(5000)).split(" +");
            Problem problem = problem(send(json(at(words[2]), words[1], words.length > 3 ? words[3] : "")));
            assertThat(problem.violations()).as(line).extracting(Problem.Violation::field).containsExactly(words[0]);
        });
        assertThat(keys.find("a").orElseThrow().version()).isEqualTo(1);
    }

    private HttpResponse<String> put(String path, String value, String... headers) {
        HttpRequest.Builder request = at(path).PUT(BodyPublishers.ofString(value));
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    private List<String> names(String path) {
        return read(send(at(path)), KeyListing.class).items().stream().map(KeyEntry::key).toList();
    }

    private static String tag(HttpResponse<String> answer) {
        return answer.headers().firstValue("ETag").orElseThrow();
    }
}
