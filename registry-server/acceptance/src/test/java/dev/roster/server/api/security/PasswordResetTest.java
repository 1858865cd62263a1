package dev.roster.server.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.IssuedToken;
import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.Test;

class PasswordResetTest extends ServerTest {
    private static final String PASSWORD = "correct horse battery";

    @Test
    void aResetByAnAdminRevokesTheUsersTokensAndNoOthers() {
        String token = userWithToken("reset");
        String child = issue(withToken(get("/api/v1/tokens"), token));
        String other = userWithToken("reset-other");

        put(asAdmin("/api/v1/users/reset"), "{'role':'editor'}");
        assertThat(status(token)).as("without a new password").isEqualTo(200);
        put(asAdmin("/api/v1/users/reset"), "{'password':'another long password'}");

        assertThat(status(token)).isEqualTo(401);
        assertThat(status(child)).isEqualTo(401);
        assertThat(status(other)).isEqualTo(200);
    }

    @Test
    void anAdminCanKeepTheTokens() {
        String token = userWithToken("reset-kept");

        put(asAdmin("/api/v1/users/reset-kept"), "{'password':'another long password','keepTokens':true}");

        assertThat(status(token)).isEqualTo(200);
    }

    @Test
    void aUsersOwnChangeKeepsTheTokens() {
        String token = userWithToken("reset-own");

        put(as(get("/api/v1/users/reset-own"), "reset-own", PASSWORD), "{'password':'another long password'}");

        assertThat(status(token)).isEqualTo(200);
    }

    private String userWithToken(String name) {
        put(asAdmin("/api/v1/users/" + name), "{'role':'reader','password':'" + PASSWORD + "'}");
        return issue(as(get("/api/v1/tokens"), name, PASSWORD));
    }

    private String issue(HttpRequest.Builder request) {
        return read(send(json(request, "POST", "{\"description\":\"script\"}")), IssuedToken.class).secret();
    }

    private static void put(HttpRequest.Builder request, String body) {
        assertThat(send(json(request, "PUT", body.replace('\'', '"'))).statusCode()).isIn(200, 201);
    }

    private int status(String token) {
        return send(withToken(get("/api/v1/identity"), token)).statusCode();
    }
}
