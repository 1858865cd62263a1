package dev.roster.server.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The command line with responses that {@link TestProvider} cannot give. One stand-in with TLS plays both server and
 * provider: it validates nothing, and returns the responses of a path in order, the last one repeatedly.
 */
class ScriptedLoginTest {
    private static final String OPTIONS = "/api/v1/sign-in-options";
    private static final String METADATA = "/.well-known/openid-configuration";
    private static final String CLIENT = "200 {'oidc':{'issuer':'ROOT','clientId':'cli','scope':['openid'],"
            + "'redirectUri':'http://127.0.0.1','opaqueAccessTokens':false}}";
    private static final String CODE = "200 {'device_code':'d','user_code':'U','verification_url':'ROOT/enter','expires_in':60,'interval':2}";
    private static final String TOKENS = "200 {'access_token':'new','expires_in':300}";

    private final Map<String, Queue<String>> responses = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpsServer standIn;
    private LoginShell shell;
    private String root;
    private Path ca;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        shell = new LoginShell(home);
        TestAuthority authority = new TestAuthority();
        ca = Files.writeString(home.resolve("ca.crt"), authority.pem());
        standIn = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::handle);
        standIn.setHttpsConfigurator(new HttpsConfigurator(
                authority.context(authority.issue("CN=sso", new GeneralName(GeneralName.iPAddress, "127.0.0.1")))));
        root = "https://127.0.0.1:" + standIn.getAddress().getPort();
        standIn.start();
        respond(OPTIONS, CLIENT);
        respond(METADATA,
                "200 {'issuer':'ROOT','token_endpoint':'ROOT/token','device_authorization_endpoint':'ROOT/device'}");
        respond("/device", CODE);
        respond("/token", TOKENS);
        respond("/api/v1/identity", "200 {'name':'eve@sso','role':'admin'}");
        respond("/api/v1/blocks", "200 {'revision':1,'items':[]}");
    }

    @AfterEach
    void stop() {
        standIn.stop(0);
    }

    private void respond(String path, String... inOrder) {
        responses.put(path, new ConcurrentLinkedQueue<>(List.of(inOrder)));
    }

    private String json(String text) {
        return text.replace('\'', '"').replace("ROOT", root);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            requests.add(path + " " + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                    + Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), ""));
            Queue<String> left = Objects.requireNonNull(responses.get(path));
            String response = left.size() > 1 ? left.remove() : left.element();
            exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), 0);
            exchange.getResponseBody().write(json(response.substring(4)).getBytes(StandardCharsets.UTF_8));
        }
    }

    private String login(int code) {
        return shell.run(code, "login --device --url=" + root, "--ca-file=" + ca, "--provider-ca-file=" + ca);
    }

    @Test
    void pollsMoreSlowlyWhenToldToAndInAnOutage() {
        respond("/token", "428 {'error':'authorization_pending'}", "403 {'error':'slow_down'}", "502 <html>", TOKENS);

        assertThat(login(0)).contains("open " + root + "/enter and enter the code U");
        assertThat(shell.pauses).containsExactly(2L, 2L, 7L, 14L);
    }

    @Test
    void stopsPollingWhenTheCodeExpires() {
        respond("/token", "400 {'error':'expired_token'}", "400 {'error':'slow_down'}");

        assertThat(login(1)).contains("for a new code");
        assertThat(shell.pauses).hasSize(1);
        assertThat(login(1)).contains("for a new code");
    }

    @Test
    void addsPkceToADeviceCodeOnDemand() {
        respond("/device",
                "400 {'error':'invalid_request','error_description':'Missing parameter: code_challenge_method'}", CODE);

        login(0);

        assertThat(requests).anyMatch(one -> one.matches("/device .*code_challenge_method=S256.*"))
                .anyMatch(one -> one.matches("/token .*code_verifier=.*"));
    }

    @Test
    void reportsThatThereIsNoRefreshOrRevocation() {
        assertThat(login(0)).contains("there is no refresh token");
        shell.advance(300);

        assertThat(shell.run(1, "account blocks")).contains("has expired", "Sign in again");
        assertThat(shell.run(0, "login")).contains("enter the code");
        assertThat(shell.run(0, "logout")).contains("stay valid");
    }

    @Test
    void readsTheThirdFormatOfContextsAndKeepsItInAnOutage() throws IOException {
        Files.writeString(shell.file(), json("""
                {'format':3,'current':'a','contexts':{'a':{'urls':['ROOT'],'token':'old','issued':false,'caFile':'%1$s',
                 'namespace':'n','sso':{'refreshToken':'r','refreshAt':0,'expiresAt':%2$d,'client':{'id':'cli','secret':'s',
                 'scope':'openid','opaque':false,'tokenEndpoint':'ROOT/token','revocationEndpoint':'ROOT/revoke',
                 'caFile':'%1$s','device':false}}}}}""".formatted(ca, shell.now().getEpochSecond() + 600)));
        respond("/token", "503 <html>");
        shell.run(0, "account blocks");
        assertThat(requests.getLast()).endsWith("Bearer old");
        shell.advance(600);
        assertThat(shell.run(1, "account blocks")).contains("status 503", "Your login is kept");

        respond("/token", TOKENS);
        requests.clear();
        shell.run(0, "account blocks");
        assertThat(requests.getFirst()).contains("refresh_token=r", "scope=openid", "client_secret=s");
        assertThat(requests.getLast()).endsWith("Bearer new");

        respond("/revoke", "503 <html>");
        assertThat(shell.run(1, "logout")).contains("may still be valid");
        assertThat(requests.getLast()).contains("token=r&");
    }

    @Test
    void refreshesWithoutTheScopeIfLessWasGranted() {
        respond("/token", "200 {'access_token':'old','refresh_token':'r','expires_in':300}",
                "400 {'error':'invalid_scope'}", TOKENS);
        login(0);
        shell.advance(300);
        requests.clear();

        shell.run(0, "account blocks");

        assertThat(requests.get(1)).contains("refresh_token=r").doesNotContain("scope");
        assertThat(requests.getLast()).endsWith("Bearer new");
    }

    @Test
    void keepsOpaqueTokensUntilTheyExpireIfARefreshHasNoIdToken() {
        respond(OPTIONS, CLIENT.replace("false", "true"));
        respond("/token", "200 {'access_token':'old','id_token':'a.b.c','refresh_token':'first','expires_in':300}",
                "200 {'access_token':'new','refresh_token':'second'}",
                "200 {'access_token':'new','refresh_token':'third'}");
        login(0);
        shell.advance(250);

        shell.run(0, "account blocks");
        assertThat(requests.getLast()).endsWith("Bearer a.b.c~old");
        shell.advance(50);

        assertThat(shell.run(1, "account blocks")).contains("no new ID token", "Sign in again");
        assertThat(requests.getLast()).contains("refresh_token=second");
        assertThat(shell.file()).content().contains("third");
    }

    @Test
    void trustsOnlyTheNamedIssuerOverTls() {
        assertThat(shell.run(1, "login --device --url=" + root, "--ca-file=" + ca)).contains("--provider-ca-file");
        respond(METADATA, "200 {'issuer':'ROOT/other'}");
        assertThat(login(1)).contains("names the issuer '" + root + "/other'");

        // The stand-in's address, in a spelling that does not count as loopback.
        String plain = "http://[::ffff:127.0.0.1]:" + standIn.getAddress().getPort();
        respond(METADATA, "200 {'issuer':'ROOT','token_endpoint':'" + plain + "'}");
        assertThat(login(1)).contains("token_endpoint is '" + plain, "needs an https://");
        respond(OPTIONS, CLIENT.replace("ROOT", plain));
        assertThat(login(1)).contains("issuer is '" + plain);
        assertThat(shell.run(1, "login --sso --url=" + plain)).contains("--url is '" + plain);
    }

    @Test
    void explainsARejectedToken() {
        String denial = "401 {'type':'about:blank','title':'No','status':401,'detail':'No','instance':'/','code':'unauthenticated'}";
        respond("/api/v1/identity", denial);
        assertThat(login(1)).contains("the same audience");
        assertThat(shell.file()).doesNotExist();
    }
}
