package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What users of curl see of version 2, beyond {@link RandomV2IT}. */
@BesideEtcd
@Tag("compat")
class HttpV2IT {

    @Test
    void treatsTheRootAlike(SideBySide both) {
        V2Pair pair = new V2Pair(both);
        V2Pair.Watches all = pair.watch("", "wait=true&recursive=true&stream=true");

        for (String query : List.of("", "prevExist=true", "prevExist=false", "prevValue=1", "recursive=true",
                "refresh=true&ttl=5", "wait=true")) {
            pair.ask("PUT", "/", query, "");
            pair.ask("DELETE", "", query, "");
        }
        pair.ask("PUT", "/_hidden", "", "");
        pair.ask("DELETE", pair.ask("POST", "", "", "value=1").at("/node/key").asString(), "", "");
        all.compareUpTo(pair.index());

        assertThat(pair.seen()).containsKeys("107", "102", "209", "watched create");
        assertThat(both.roster().http("GET", "/v2/keys", "").body())
                .startsWith("{\"action\":\"get\",\"node\":{\"dir\":true");
    }

    @Test
    void answersProbesAndOddRequestsAlike(SideBySide both) {
        assertThat(both.assertSame(t -> {
            // Roster reports etcd 3.6; EtcdV2Test has the exact response.
            t.mask("\"3\\.[46]\\.\\d+\"(,\"storage\":\"3.6.0\")?", "<version>");
            for (String path : List.of("/health", "/version", "/v2/machines", "/v2/members/x", "/v2/keysfoo",
                    "/v2/bogus", "/health/x", "/v2/stats")) {
                t.http("GET", path, "");
            }
            for (String path : List.of("/health", "/version", "/v2/keys/a", "/v2/machines", "/v2/stats/self",
                    "/v2/auth/users", "/v2/auth/enable")) {
                t.note(t.http("PATCH", path, "").headers().allValues("Allow"));
            }
            for (String path : List.of("/v2/keys//a%20b/?dir=true", "/v2/keys/a/./b/../c", "/v2/keys/../..")) {
                t.note(t.http("PUT", path, "").headers().allValues("Location"));
            }
            t.http("POST", "/v2/members", "a=b");
            t.http("DELETE", "/v2/members/no-id", "");
        })).contains("{\"health\":\"true\"}", "[/v2/keys/a/c]");
    }

    @Test
    void hasTheSameFieldsInItsStatistics(SideBySide both) {
        assertThat(both.assertSame(t -> {
            t.mask("(\"(?:name|id|leader|startTime|uptime)\":)\"[^\"]+\"", "$1<text>");
            t.mask("\":\\d+", "\":<number>");
            List.of("self", "leader", "store").forEach(stats -> t.http("GET", "/v2/stats/" + stats, ""));
        })).contains("StateLeader", "compareAndSwapFail");
    }

    @Test
    void answersAboutUsersAndRolesAlike(SideBySide both) {
        String bearer = "Bearer " + both.process().issueToken(Role.ADMIN);

        assertThat(both.assertSame(t -> """
                PUT roles/curl {"role":"other"}
                PUT roles/curl {"role":
                PUT roles/curl {"role":"curl","permissions":{"kv":{"read":"/a"}}}
                PUT roles/curl {"role":"curl","permissions":{"kv":{"read":["/a*","/b"],"write":["/b"]}}}
                PUT roles/curl {"role":"curl","permissions":{"kv":{"read":["/c"]}},"grant":{"kv":{"read":["/c"]}}}
                PUT roles/curl {"role":"curl","revoke":{"kv":{"read":["/c"]}}}
                PUT roles/curl {"role":"curl","grant":{"kv":{"read":["*"]}},"revoke":{"kv":{"write":["/b"]}}}
                PUT users/curl {"user":"other"}
                PUT users/curl {"user":"curl"}
                PUT users/curl {"user":"curl","grant":["curl"]}
                PUT users/curl {"user":"curl","password":"a-long-password","roles":["curl"]}
                PUT users/curl {"user":"curl","password":"another-long-password"}
                PUT users/curl {"user":"curl","roles":["curl"],"revoke":["curl"]}
                PUT users/curl {"user":"curl"}
                GET users/curl {}
                DELETE users/curl {}
                DELETE roles/curl {}
                """.lines().map(line -> line.split(" ", 3))
                .forEach(request -> t.http(request[0], "/v2/auth/" + request[1], request[2], "Authorization", bearer))))
                .contains("{\"user\":\"curl\",\"roles\":[{\"role\":\"curl\"");
    }
}
