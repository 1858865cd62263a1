package dev.roster.server.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The SDK's providers against loopback mocks of STS, the Pod Identity Agent and S3. Unlike the real services, the mocks
 * verify neither tokens nor signatures.
 */
class PodCredentialsTest {
    private static final String ROLE = "arn:aws:iam::123456789012:role/backups";
    private static final String URL_PROPERTY = "aws.containerCredentialsFullUri";
    private static final String FILE_PROPERTY = "aws.containerAuthorizationTokenFile";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;
    private Path token;
    private HttpServer server;
    private String url;
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Duration lifetime = Duration.ofHours(1);
    private volatile boolean stsDenies;

    @BeforeEach
    void start() throws IOException {
        token = Files.writeString(folder.resolve("token"), "first-jwt");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::sts);
        server.createContext("/agent", exchange -> {
            requests.add("agent " + exchange.getRequestHeaders().getFirst("Authorization"));
            respond(exchange, 200, """
                    {"AccessKeyId":"ID%1$d","SecretAccessKey":"secret","Token":"session%1$d","Expiration":"%2$s"}"""
                    .formatted(requests.size(), Instant.now().plus(lifetime)));
        });
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void sts(HttpExchange exchange) throws IOException {
        requests.add("sts " + URLDecoder.decode(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8), StandardCharsets.UTF_8));
        if (stsDenies) {
            respond(exchange, 403, "<ErrorResponse><Error><Code>AccessDenied</Code>"
                    + "<Message>Not authorized with first-jwt</Message></Error></ErrorResponse>");
        } else {
            respond(exchange, 200, """
                    <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                    <AccessKeyId>ID%1$d</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                    <SessionToken>session%1$d</SessionToken><Expiration>%2$s</Expiration></Credentials>
                    <AssumedRoleUser><Arn>arn:aws:sts::123456789012:assumed-role/backups/roster</Arn></AssumedRoleUser>
                    </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>"""
                    .formatted(requests.size(), Instant.now().plus(lifetime)));
        }
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
        System.clearProperty(URL_PROPERTY);
        System.clearProperty(FILE_PROPERTY);
    }

    private PodCredentials with(String... kinds) {
        for (String kind : kinds) {
            if (kind.equals("sts")) {
                environment.putAll(Map.of("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString(), "AWS_ROLE_ARN", ROLE,
                        "AWS_ENDPOINT_URL_STS", url));
            } else {
                assumeTrue(System.getenv().keySet().stream().noneMatch(name -> name.startsWith("AWS_CONTAINER_")),
                        "The SDK would use the container credentials of this machine");
                environment.putAll(Map.of("AWS_CONTAINER_CREDENTIALS_FULL_URI", url + "/agent",
                        "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", token.toString()));
                // The SDK takes these in place of the variables, which a test cannot set.
                System.setProperty(URL_PROPERTY, url + "/agent");
                System.setProperty(FILE_PROPERTY, token.toString());
            }
        }
        return PodCredentials.of(environment, "eu-west-1", TIMEOUT).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sts", "agent"})
    void signsRequestsWithCachedCredentials(String kind) throws IOException {
        List<String> signed = new CopyOnWriteArrayList<>();
        server.createContext("/backups", exchange -> {
            signed.add(exchange.getRequestHeaders().getFirst("X-Amz-Security-Token") + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            respond(exchange, 200, "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>");
        });
        try (HttpClient client = HttpClient.newHttpClient()) {
            S3Storage storage = new S3Storage(Bucket.of("s3://backups", url, "eu-west-1", null, name -> name),
                    with(kind), client, TIMEOUT, InstantSource.system());
            assertThat(requests).isEmpty();

            storage.list("");
            storage.list("");
        }

        assertThat(requests).singleElement().asString().startsWith(kind).contains("first-jwt");
        assertThat(signed).hasSize(2).allMatch(
                one -> one.matches(
                        "session1 AWS4-HMAC-SHA256 Credential=ID1/.*SignedHeaders=\\S*x-amz-security-token.*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sts", "agent"})
    void refreshesBeforeExpiryWithTheRotatedToken(String kind) throws IOException {
        lifetime = Duration.ofSeconds(110);
        PodCredentials credentials = with(kind);
        assertThat(credentials.get().sessionToken()).isEqualTo("session1");
        Files.writeString(token, "second-jwt");

        assertThat(credentials.get().sessionToken()).isEqualTo("session2");
        assertThat(requests.getLast()).contains("second-jwt");
    }

    @Test
    void triesIrsaFirstAndThenPodIdentity() throws IOException {
        stsDenies = true;

        assertThat(with("sts", "agent").get().accessKeyId()).isEqualTo("ID2");
        assertThat(requests.getFirst()).contains("Action=AssumeRoleWithWebIdentity", "RoleArn=" + ROLE,
                "RoleSessionName=roster");
        assertThat(requests.getLast()).isEqualTo("agent first-jwt");
    }

    @Test
    void reportsADenialWithTheFixAndWithoutTheToken() {
        stsDenies = true;

        assertThatThrownBy(with("sts")::get).hasNoCause()
                .hasMessageContainingAll("IRSA gave no credentials", "Not authorized with ***",
                        "trust policy of " + ROLE);
    }

    @Test
    void hidesATokenThatIsNoValidHeader() throws IOException {
        Files.writeString(token, "first-jwt\n");

        assertThatThrownBy(with("agent")::get).hasNoCause().hasMessageStartingWith("EKS Pod Identity gave no")
                .hasMessageNotContaining("first-jwt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sts", "agent"})
    void namesAMissingTokenFile(String kind) throws IOException {
        Files.delete(token);

        assertThatThrownBy(with(kind)::get).hasMessageContaining("the token file " + token + " cannot be read");
    }

    @Test
    void usesNoOtherSourceAndRejectsIncompleteVariables() {
        assertThat(PodCredentials.of(Map.of("AWS_ROLE_ARN", ROLE, "AWS_WEB_IDENTITY_TOKEN_FILE", " "), "r", TIMEOUT))
                .isEmpty();
        assertThat(PodCredentials.of(Map.of("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "/task",
                "AWS_CONTAINER_CREDENTIALS_FULL_URI", url), "r", TIMEOUT)).isEmpty();
        assertThatThrownBy(() -> PodCredentials.of(Map.of("AWS_WEB_IDENTITY_TOKEN_FILE", "t"), "r", TIMEOUT))
                .hasMessageContaining("AWS_ROLE_ARN is not");
        assertThatThrownBy(() -> PodCredentials.of(
                Map.of("AWS_WEB_IDENTITY_TOKEN_FILE", "t", "AWS_ROLE_ARN", ROLE, "AWS_ENDPOINT_URL_STS", "sts"), "r",
                TIMEOUT)).hasMessageContaining("AWS_ENDPOINT_URL_STS is sts, expected a URL");
    }
}
