package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.SealedVersions;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.config.git.jgit.RemoteRules;
import dev.roster.server.config.secret.KeyRotation;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.registry.check.OwnCertificate;
import java.math.BigInteger;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Security;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

/** Credentials and limits, against hosts that the test starts. */
class GitTransportTest extends GitFixture {
    private static final Map<String, String> FILES = Map.of("orders.yml", "a: 1");
    private static final GitCredentials.Update TOKEN = new GitCredentials.Update("the-token", null, null);

    @Test
    void fetchesAndPushesBySshOnceBothKeysAreKnown() throws Exception {
        String url = host.startSsh();
        set(settings(url, "", Edits.COMMIT), KEPT);
        String publicKey = standing().source().publicKey();
        String unknownHost = push(FILES).reason();

        set(settings(url, "", Edits.COMMIT, host.knownHost()), KEPT);
        assertThat(unknownHost).contains(standing().source().settings().hostKeys().getFirst(),
                "not among the host keys");
        assertThat(member.fetch().reason()).contains("Cannot log in");

        host.addDeployKey(publicKey);
        assertThat(member.fetch()).isNull();
        edit("orders", 1, "a: 2");
        assertThat(push(Map.of("stock.yml", "a: 3"))).isNull();
        assertThat(items()).isEqualTo(Map.of("orders", "a: 2", "stock", "a: 3"));
        assertThat(Security.getProvider("BC")).as("a provider for the whole process").isNull();
    }

    @Test
    void takesAKeyInPemAndRefusesWhatIsNone() throws Exception {
        Settings settings = settings(host.startSsh(), "", Edits.REFUSE);
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        String pem = "-----BEGIN PRIVATE KEY-----\r\n%s\r\n-----END PRIVATE KEY-----";

        set(settings,
                new GitCredentials.Update(null, pem.formatted(
                        Base64.getMimeEncoder().encodeToString(generator.generateKeyPair().getPrivate().getEncoded())),
                        null));

        assertThat(standing().source().publicKey()).startsWith("ssh-rsa AAAA");
        for (String wrong : List.of(host.knownHost(), pem.formatted("AAAA"))) {
            assertThatThrownBy(() -> set(settings, new GitCredentials.Update(null, wrong, null)))
                    .hasMessageContaining("without a passphrase");
        }
    }

    @Test
    void showsATokenOnlyToTheUrlThatItWasGivenFor() {
        host.requirePassword("git", "the-token");
        set(settings(host.httpUrl(), "", Edits.REFUSE), TOKEN);
        set(settings(host.httpUrl(), "", Edits.COMMIT), KEPT);
        assertThat(push(FILES)).isNull();

        set(settings(host.httpUrl() + "/", "", Edits.REFUSE), KEPT);
        assertThat(member.fetch().reason()).contains("not authorized");
        set(settings(host.httpUrl().replace("config", "moved"), "", Edits.REFUSE), TOKEN);
        assertThat(member.fetch().reason()).containsIgnoringCase("redirect");
    }

    @Test
    void keepsCredentialsReadableWhenTheirFirstDataKeyIsGone() {
        host.requirePassword("git", "the-token");
        set(settings(host.httpUrl(), "", Edits.REFUSE), TOKEN);
        String sealed = standing().source().sealed();
        KeyRotation rotation = new KeyRotation(local.store, vault, wrapping,
                List.of(new SealedVersions(), new SealedSources()), local.clock);
        String firstKey = rotation.status(ADMIN, HERE).current();

        for (int i = 0; i < 2; i++) {
            rotation.rotate(ADMIN, HERE);
            IntStream.range(0, 10).forEach(_ -> rotation.round());
        }

        assertThat(rotation.status(ADMIN, HERE).keys()).noneMatch(key -> key.key().id().equals(firstKey));
        assertThat(standing().source().sealed()).startsWith("{cipher}").isNotEqualTo(sealed);
        assertThat(push(FILES)).isNull();
    }

    @Test
    void believesOnlyCertificatesThatItIsToldTo() throws Exception {
        OwnCertificate certificate = OwnCertificate.make();
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("host", certificate.certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        try (GitHost secure = new GitHost(certificate.server())) {
            secure.commit(FILES);
            set(settings(secure.httpUrl(), "", Edits.REFUSE), KEPT);

            assertThat(member.fetch().reason()).contains("certification path");
            assertThat(new Member(new RemoteRules(OWN_URLS, RULES.addresses(), () -> List.of(trust.getTrustManagers()),
                    PATIENCE, 1 << 20)).fetch()).isNull();
        }
    }

    @Test
    void callsNoHostThatTheSettingsRuleOut() {
        AtomicInteger calls = new AtomicInteger();
        host.beforeAnswer(calls::incrementAndGet);
        set(settings(host.httpUrl(), "", Edits.REFUSE), KEPT);

        assertThat(new Member(new RemoteRules(OWN_URLS, _ -> false, List::of, PATIENCE, 1)).fetch().reason())
                .contains("allowed-addresses");
        assertThat(new Member(new RemoteRules(List.of(), RULES.addresses(), List::of, PATIENCE, 1)).fetch().reason())
                .contains("allowed-urls");
        assertThat(calls).hasValue(0);
        assertThat(member.fetch().reason()).endsWith("has no branch main");
    }

    @Test
    void boundsTheListOfRefsAtItsFullSize() throws Exception {
        String commit = host.commit(FILES);
        IntStream.range(0, 100).forEach(i -> host.force("main-" + i, commit));
        host.compressAnswers();
        Member small = new Member(new RemoteRules(OWN_URLS, RULES.addresses(), List::of, PATIENCE, 3000));

        set(settings(host.httpUrl(), "", Edits.REFUSE), KEPT);
        assertThat(small.fetch().reason()).contains("roster.git.max-size");
        assertThat(member.fetch()).isNull();

        set(settings(host.startSsh(), "", Edits.REFUSE, host.knownHost()), KEPT);
        host.addDeployKey(standing().source().publicKey());
        assertThat(small.fetch().reason()).contains("roster.git.max-size");
    }

    @Test
    void boundsSizeAndTime() {
        set(settings(host.httpUrl(), "", Edits.REFUSE), KEPT);
        Member small = new Member(new RemoteRules(OWN_URLS, RULES.addresses(), List::of, PATIENCE, 2000));
        host.commit(Map.of("0.txt", "a".repeat(100_000)));
        assertThat(small.fetch().reason()).contains("too large");
        host.commit(IntStream.range(0, 40).boxed()
                .collect(Collectors.toMap(i -> i + ".txt", i -> new BigInteger(2000, new Random(i)).toString())));
        assertThat(small.fetch().reason()).contains("roster.git.max-size");
        assertThat(directory).isEmptyDirectory();

        CompletableFuture<Void> end = new CompletableFuture<>();
        host.beforeAnswer(end::join);
        assertThat(new Member(new RemoteRules(OWN_URLS, RULES.addresses(), List::of, Duration.ofMillis(100), 2000))
                .fetch().reason()).contains("roster.git.timeout");
        end.complete(null);
    }
}
