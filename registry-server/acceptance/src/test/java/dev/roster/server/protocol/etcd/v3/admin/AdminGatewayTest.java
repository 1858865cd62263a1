package dev.roster.server.protocol.etcd.v3.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.ServerTest;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What {@code etcdctl} 3.4 cannot send or does not show. */
class AdminGatewayTest extends ServerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auth/status             | {}                                                | 200 | "enabled":true
            auth/enable             | {}                                                | 200 | "header"
            auth/user/add           | {"name":"u","hashedPassword":"x"}                 | 412 | send the password
            auth/user/add           | {"name":"u","password":"secret"}                  | 400 | allow-weak-passwords
            auth/user/changepw      | {"name":"u","hashedPassword":"x"}                 | 412 | send the password
            auth/role/grant         | {"name":"r"}                                      | 400 | permission not given
            auth/role/grant         | {"name":"r","perm":{"permType":7,"key":"YQ=="}}   | 400 | permType is 7
            auth/role/grant         | {"name":"r","perm":{}}                            | 400 | key is not provided
            auth/role/get           | {"role":"root"}                                   | 200 | "range_end":"AA=="
            cluster/member/list     | {"linearizable":true}                             | 200 | "clientURLs"
            cluster/member/add      | {}                                                | 400 | given member URLs are invalid
            maintenance/hash        | {}                                                | 200 | "header"
            maintenance/hashkv      | {"revision":"9000000000"}                         | 400 | future revision
            maintenance/hashkv      | {}                                                | 200 | "hash_revision"
            maintenance/status      | {}                                                | 200 | "storageVersion":"3.6.0","dbSizeQuota"
            maintenance/status      | {}                                                | 200 | "downgradeInfo":{}
            maintenance/downgrade   | {"action":"VALIDATE","version":"3.5"}             | 412 | to roll Roster back
            """)
    void answersAnAdmin(String path, String body, int status, String words) {
        HttpResponse<String> answer = send(post(path, body).header("Authorization", adminToken()));

        assertThat(answer.body()).contains(words);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    @Test
    void tellsStrangersTheMembersAndNotTheirState() {
        assertThat(send(post("cluster/member/list", "{}")).body()).contains(":" + etcdPort());
        assertThat(send(post("maintenance/status", "{}")).body()).contains("etcdserver: user name is empty");
    }

    /** Patroni looks for a member before it signs in again, as after a restart of all members. */
    @Test
    void listsTheMembersDespiteAnUnknownTicket() {
        assertThat(send(post("cluster/member/list", "{}").header("Authorization", "rsk_stale")).body())
                .contains(":" + etcdPort());
        assertThat(send(post("lease/keepalive", "{\"ID\":1}").header("Authorization", "rsk_stale")).statusCode())
                .isEqualTo(401);
    }

    @Test
    void aUserWithAnyNameSignsIn() {
        String user = "{\"name\":\"Orders@EU\",\"password\":\"long enough by far\"}";

        for (String call : List.of("auth/user/add", "auth/authenticate", "auth/user/delete")) {
            HttpResponse<String> response = send(post(call, user).header("Authorization", adminToken()));
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }
    }

    @Test
    void aTicketOpensThisPortAndNotTheApi() {
        String ticket = signIn(adminPassword());

        assertThat(send(post("auth/user/get", "{\"name\":\"admin\"}").header("Authorization", ticket)).body())
                .contains("\"root\"");
        assertThat(send(withToken(get("/api/v1/identity"), ticket)).statusCode()).isEqualTo(401);
    }

    @Test
    void aTokenComesBackAsItIs() {
        String token = adminToken();

        assertThat(signIn(token)).isEqualTo(token);
    }

    @Test
    void aChangeIsInTheAuditLog() {
        send(post("auth/role/add", "{\"name\":\"by-etcd\"}").header("Authorization", adminToken()));
        send(post("auth/role/delete", "{\"role\":\"by-etcd\"}").header("Authorization", adminToken()));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(send(asAdmin("/api/v1/audit?target=by-etcd&outcome=done")).body())
                        .contains("group.put", "group.delete", "\"protocol\":\"etcd\"", "admin everywhere"));
    }

    /** Clients send their last ticket along, however old. */
    private String signIn(String password) {
        HttpRequest.Builder request = post("auth/authenticate",
                "{\"name\":\"admin\",\"password\":\"" + password + "\"}");
        return read(send(request.header("Authorization", "rsk_stale")), JsonNode.class).required("token").asString();
    }

    private HttpRequest.Builder post(String path, String body) {
        return json(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcdPort() + "/v3/" + path)).timeout(PATIENCE),
                "POST", body);
    }
}
