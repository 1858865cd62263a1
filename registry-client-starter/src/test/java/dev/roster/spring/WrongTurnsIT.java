package dev.roster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.roster.api.security.Role;
import dev.roster.spring.testing.Applications;
import dev.roster.test.RosterServerExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

/** What an application prints for each of the usual mistakes of its setup, with the real server. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("e2e")
class WrongTurnsIT {

    private static final String ANSWER = "{\n\"secret\": \"rst_neverPrinted\", \"token\": {}}";

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @RegisterExtension
    final Applications applications = new Applications().with("roster.client.addresses", ROSTER.address().toString());

    private CapturedOutput log;
    private Path file;

    @BeforeEach
    void prepare(CapturedOutput output, @TempDir Path directory) {
        log = output;
        file = directory.resolve("token");
    }

    @Test
    void namesTheMissingTokenFileAsItWasResolved() {
        assertThat(report("--roster.client.token-file=missing.token")).contains(
                "no credentials for " + ROSTER.address() + ": token file " + Path.of("missing.token").toAbsolutePath()
                        + " does not exist",
                "correct roster.client.token-file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1", "/console", "/eureka"})
    void saysThatTheAddressHasAPath(String path) throws IOException {
        assertThat(report("--roster.client.addresses=" + ROSTER.address() + path,
                inFile(ROSTER.issueToken(Role.APPLICATION))))
                .contains("The address " + ROSTER.address() + path + " has a path: use " + ROSTER.address() + ",",
                        "Correct roster.client.addresses.");
    }

    @ParameterizedTest
    @CsvSource({"200, text/html", "200, application/json", "401, text/html", "404, application/json", "501, text/html"})
    void saysThatSomethingElseAnswers(int status, String type) throws IOException {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        other.start();
        String address = "http://127.0.0.1:" + other.getAddress().getPort();
        try {
            assertThat(report("--roster.client.addresses=" + address))
                    .contains("The server at " + address + " is not Roster's API: check host and port",
                            "roster.client.addresses");
        } finally {
            other.stop(0);
        }
    }

    @Test
    void saysThatThePortHasNoTls() {
        assertThat(report("--roster.client.addresses=https://" + ROSTER.address().getAuthority()))
                .contains("this port does not speak TLS: use " + ROSTER.address(), "Correct the scheme");
    }

    @Test
    void saysThatTheTokenIsTheWholeAnswerWithoutPrintingIt() throws IOException {
        String mistake = "got a JSON document; use only the value of its field 'secret'";

        assertThat(report(inFile(ANSWER))).contains(ROSTER.address() + ": token file " + file + " holds no token",
                mistake);
        assertThat(report("--roster.client.token=" + ANSWER))
                .contains("roster.client.token holds no token for [" + ROSTER.address(), mistake);
        assertThat(log.getAll()).doesNotContain("neverPrinted");
    }

    @Test
    void saysThatTheTokenIsNotValid() throws IOException {
        assertThat(report(inFile("rst_" + "a".repeat(43)))).contains("unknown, expired or revoked",
                "Roster at " + ROSTER.address() + " requires valid credentials in token file " + file);
    }

    @Test
    void saysThatTheRoleIsTooSmallToRead() throws IOException {
        assertThat(report(inFile(ROSTER.issueToken(Role.NONE)))).contains(tooSmall(), "Reading needs the role reader");
    }

    @Test
    void saysThatTheRoleIsTooSmallToRegister() throws IOException {
        applications.run(WebApplicationType.NONE, Application.class, inFile(ROSTER.issueToken(Role.READER)),
                "--roster.discovery.port=1");

        await().untilAsserted(
                () -> assertThat(log.getOut()).contains("of service orders cannot be registered", tooSmall()));
    }

    @Test
    void warnsOfAMissingName() {
        applications.run(WebApplicationType.NONE, Application.class, "--spring.application.name=",
                "--roster.discovery.port=1");

        assertThat(log.getOut())
                .containsPattern("WARN.*spring.application.name is not set: .* as service 'application'");
    }

    private String tooSmall() {
        return "Roster at " + ROSTER.address() + " knows the credentials in token file " + file
                + ", but they do not allow this";
    }

    private String inFile(String token) throws IOException {
        return "--roster.client.token-file=" + Files.writeString(file, token);
    }

    /** Returns Spring Boot's report on a start that requires configuration. */
    private String report(String... arguments) {
        applications.with("spring.config.import", "roster:").with("roster.config.timeout", "2s");
        int before = log.getAll().length();
        assertThatThrownBy(() -> applications.run(WebApplicationType.NONE, Application.class, arguments));
        String printed = log.getAll().substring(before);
        assertThat(printed).contains("APPLICATION FAILED TO START");
        return printed.substring(printed.indexOf("Description:"));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
