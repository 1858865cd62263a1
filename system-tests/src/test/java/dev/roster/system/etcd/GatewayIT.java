package dev.roster.system.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The JSON gateway below {@code /v3}, as curl uses it. Answers are compared letter by letter. */
@BesideEtcd
@Tag("compat")
class GatewayIT {

    private static final Pattern BYTES = Pattern.compile("<([^>]*)>");

    @Test
    void writesAndReadsKeys(SideBySide both) {
        assertThat(both.assertSame(t -> {
            post(t, "kv/range", "{'key':<json/a>}");
            post(t, "kv/put", "{'key':<json/a>,'value':<one???>}");
            post(t, "kv/put", "{'key':<json/a>,'value':<two>,'prev_kv':true}");
            post(t, "kv/put", "{'key':<json/b>,'prevKv':true,'unknown':[1],'lease':null}");
            post(t, "kv/range", "{'key':<json/>,'range_end':<json0>,'limit':1,'sort_order':'DESCEND'}");
            post(t, "kv/range", "{'key':<json/>,'rangeEnd':<json0>,'limit':'1','sortOrder':2,'sortTarget':1}");
            post(t, "kv/range", "{'key':<json/>,'range_end':<json0>,'count_only':true}");
            t.http("POST", "/v3beta/kv/range", json("{'key':<json/a>}"), "Content-Type", "application/json");
            post(t, "kv/txn", """
                    {'compare':[{'key':<json/a>,'target':'VERSION','result':'GREATER','version':'1'}],
                     'success':[{'requestPut':{'key':<json/c>}},{'request_delete_range':{'key':<json/b>}},
                                {'request_txn':{'success':[{'request_range':{'key':<json/c>}}]}}]}""");
            post(t, "kv/txn", "{'compare':[{'key':<json/a>,'target':'CREATE','createRevision':0}]}");
            post(t, "kv/txn", "");
            JsonNode deleted = post(t, "kv/deleterange", "{'key':<json/>,'range_end':<json0>,'prev_kv':true}");
            post(t, "kv/compaction", "{'revision':" + deleted.at("/header/revision") + "}");
        })).contains("\"succeeded\":true", "\"deleted\":\"2\"");
    }

    @Test
    void refusesWithStatusAndText(SideBySide both) {
        assertThat(both.assertSame(t -> {
            post(t, "kv/put", "{}");
            post(t, "kv/put", "{'key':<json/no>,'lease':404}");
            post(t, "kv/range", "{'key':<json/no>,'revision':999999999}");
            post(t, "kv/txn", "{'success':[{}]}");
            t.http("GET", "/v3/kv/range", "");
            t.http("POST", "/v3/kv/nothing", "{}");
            t.http("POST", "/v3alpha/kv/range", "{}");
        })).contains("400 application/json", "404 application/json", "405 text/plain");
    }

    /** The words are each parser's own. */
    @Test
    void refusesWhatIsNoMessage(SideBySide both) {
        assertThat(both.assertSame(t -> {
            for (String body : List.of("{", "[]", "{'key':'not base64!'}", "{'key':<a>,'limit':'many'}")) {
                HttpResponse<String> answer = t.side().http("POST", "/v3/kv/range", json(body));
                t.note(body + " " + answer.statusCode() + " "
                        + JsonMapper.shared().readTree(answer.body()).path("code"));
            }
        })).contains("{ 400 3");
    }

    @Test
    void keepsLeases(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.mask("\"(5\\d\\d|600)\",\"grantedTTL\"", "<most>,\"grantedTTL\"");
            for (String leases : List.of("lease/", "kv/lease/")) {
                post(t, "lease/grant", "{'ID':7001,'TTL':600}");
                post(t, "lease/grant", "{'ID':7001,'TTL':600}");
                post(t, "kv/put", "{'key':<json/leased>,'lease':'7001'}");
                t.http("POST", "/v3/lease/keepalive", json("{'ID':7001}"));
                post(t, leases + "timetolive", "{'ID':7001,'keys':true}");
                assertThat(t.side().http("POST", "/v3/" + leases + "leases", "{}").body())
                        .contains("{\"ID\":\"7001\"}");
                post(t, leases + "revoke", "{'ID':7001}");
                post(t, leases + "revoke", "{'ID':7001}");
                post(t, leases + "timetolive", "{'ID':7001}");
                t.http("POST", "/v3/lease/keepalive", json("{'ID':7001}"));
            }
        })).contains("lease already exists", "\"TTL\":\"-1\"");
    }

    @Test
    void streamsAWatch(SideBySide both) {
        assertThat(both.assertSame(t -> {
            try (Stream<String> lines = stream(t, "watch", "{'create_request':{'key':<json/w>,'prev_kv':true}}")) {
                Iterator<String> told = lines.iterator();
                t.note(told.next());
                post(t, "kv/put", "{'key':<json/w>,'value':<1>}");
                t.note(told.next());
                post(t, "kv/deleterange", "{'key':<json/w>}");
                t.note(told.next());
            }
        })).contains("\"created\":true", "\"type\":\"DELETE\"");
    }

    @Test
    void locks(SideBySide both) {
        assertThat(both.assertSame(t -> {
            post(t, "lock/lock", "{'name':<json/lock>,'lease':7002}");
            post(t, "lease/grant", "{'ID':7002,'TTL':600}");
            JsonNode key = post(t, "lock/lock", "{'name':<json/lock>,'lease':7002}").path("key");
            post(t, "lock/lock", "{'name':<json/lock>,'lease':7002}");
            post(t, "kv/range", "{'key':" + key + "}");
            post(t, "lock/unlock", "{'key':" + key + "}");
            post(t, "lock/unlock", "{'key':" + key + "}");
            post(t, "kv/range", "{'key':" + key + "}");
            post(t, "lease/revoke", "{'ID':7002}");
        })).contains(json("'key':<json/lock/1b5a>"));
    }

    @Test
    void elects(SideBySide both) {
        assertThat(both.assertSame(t -> {
            post(t, "election/leader", "{'name':<json/vote>}");
            post(t, "lease/grant", "{'ID':7003,'TTL':600}");
            JsonNode leader = post(t, "election/campaign", "{'name':<json/vote>,'lease':7003,'value':<1>}")
                    .path("leader");
            try (Stream<String> lines = stream(t, "election/observe", "{'name':<json/vote>}")) {
                Iterator<String> told = lines.iterator();
                t.note(told.next());
                post(t, "election/proclaim", "{'leader':" + leader + ",'value':<2>}");
                t.note(told.next());
            }
            post(t, "election/campaign", "{'name':<json/vote>,'lease':7003,'value':<3>}");
            post(t, "election/leader", "{'name':<json/vote>}");
            post(t, "election/resign", "{'leader':" + leader + "}");
            post(t, "election/resign", "{'leader':" + leader + "}");
            post(t, "election/proclaim", "{'leader':" + leader + ",'value':<4>}");
            post(t, "election/proclaim", "{}");
            post(t, "election/resign", "{}");
            post(t, "lease/revoke", "{'ID':7003}");
        })).contains("election: no leader", "election: not leader");
    }

    /** The values are each server's own. */
    @Test
    void describesTheClusterByTheSameFields(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.mask("\":(\\[?)(\"[^\"]*\"|\\d+)", "\":$1<value>");
            post(t, "kv/put", "{'key':<hashed>}");
            post(t, "cluster/member/list", "{}");
            // The fields that etcd 3.6 added.
            t.mask(",\"storageVersion\":.*\"downgradeInfo\":\\{}", "");
            post(t, "maintenance/status", "{}");
            post(t, "maintenance/hash", "{}");
            post(t, "maintenance/alarm", "{}");
        })).contains("clientURLs", "raftIndex");
    }

    /** etcd sends trailers after its errors, which the JDK's newer client of HTTP cannot read. */
    private static JsonNode post(Transcript t, String path, String body) throws IOException {
        t.note("$ POST " + path + " " + json(body));
        HttpURLConnection http = (HttpURLConnection) t.side().endpoint().resolve("/v3/" + path).toURL()
                .openConnection();
        http.setReadTimeout((int) Side.PATIENCE.toMillis());
        http.setDoOutput(true);
        http.getOutputStream().write(json(body).getBytes(UTF_8));
        t.note(http.getResponseCode() + " " + http.getContentType());
        try (InputStream answer = http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream()) {
            return JsonMapper.shared().readTree(t.note(new String(answer.readAllBytes(), UTF_8)));
        }
    }

    private static Stream<String> stream(Transcript t, String path, String body) {
        HttpResponse<Stream<String>> answer = t.side().stream("POST", "/v3/" + path, json(body));
        t.note("$ POST " + path + "\n" + answer.statusCode() + " " + answer.headers().allValues("Content-Type"));
        return answer.body();
    }

    /** Makes JSON of a text with single quotes, in which bytes stand in angle brackets. */
    private static String json(String text) {
        return BYTES.matcher(text)
                .replaceAll(bytes -> "'" + Base64.getEncoder().encodeToString(bytes.group(1).getBytes(UTF_8)) + "'")
                .replace('\'', '"');
    }
}
