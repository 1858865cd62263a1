package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.boot.ssl.pem.PemContent;
import tools.jackson.databind.json.JsonMapper;

/** By what the members know each other: made once, and remembered. */
@ResourceLock(KubernetesApi.RESOURCE)
class ClusterCertificatesTest {

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    @Test
    void certificateNamesEveryMemberThatThereMayBe() throws GeneralSecurityException {
        var certificate = certificate(secret(Chart.render("replicaCount: 3")), "tls.crt");

        var names = certificate.getSubjectAlternativeNames().stream().map(name -> name.get(1).toString()).toList();

        assertThat(names).containsExactlyInAnyOrderElementsOf(IntStream.range(0, 7)
                .mapToObj(i -> "demo-roster-" + i + ".demo-roster-headless.infra.svc").toList());
        assertThat(certificate.getExtendedKeyUsage()).as("members are server and client to one another")
                .contains("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
    }

    @Test
    void certificateIsSignedByTheAuthorityAndFitsTheKey() throws GeneralSecurityException {
        var secret = secret(Chart.render("tls: {validityDays: 30}"));
        var authority = certificate(secret, "ca.crt");
        var certificate = certificate(secret, "tls.crt");

        certificate.verify(authority.getPublicKey());

        assertThat(authority.getBasicConstraints()).as("is an authority").isNotNegative();
        assertThat(certificate.getBasicConstraints()).as("is none").isNegative();
        assertThat(certificate.getNotAfter().toInstant())
                .isEqualTo(certificate.getNotBefore().toInstant().plus(Duration.ofDays(30)));
        assertThat(((RSAPublicKey) certificate.getPublicKey()).getModulus())
                .isEqualTo(privateKey(secret).getModulus());
    }

    @Test
    void everyInstallationHasItsOwn() {
        assertThat(secret(Chart.render()).text("data")).isNotEqualTo(secret(Chart.render()).text("data"));
    }

    @Test
    void upgradesKeepThem() {
        kubernetes.put("/api/v1/namespaces/infra/secrets/demo-roster-cluster-tls", """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "demo-roster-cluster-tls"},
                 "data": {"tls.crt": "QUFB", "tls.key": "QkJC", "ca.crt": "Q0ND"}}""");

        assertThat(secret(Chart.render()).map("data"))
                .isEqualTo(Map.of("tls.crt", "QUFB", "tls.key", "QkJC", "ca.crt", "Q0ND"));
    }

    @Test
    void membersOfTheFirstChartBelieveASecondAuthorityBeforeAnyShowsItsCertificate() throws GeneralSecurityException {
        var first = namingThree(secret(Chart.render()));
        remember(first);

        var upgraded = secret(Chart.render());
        remember(upgraded);
        var again = secret(Chart.render());
        var grown = secret(Chart.render("replicaCount: 5"));

        assertThat(data(upgraded, "tls.crt")).isEqualTo(data(first, "tls.crt"));
        assertThat(again.map("data")).isEqualTo(upgraded.map("data"));
        var authorities = PemContent.of(new String(data(upgraded, "ca.crt"), US_ASCII)).getCertificates();
        assertThat(authorities).hasSize(2).startsWith(certificate(first, "ca.crt"));
        assertThat(grown.map("data")).hasSize(3);
        assertThat(data(grown, "ca.crt")).isEqualTo(data(upgraded, "ca.crt"));
        certificate(grown, "tls.crt").verify(authorities.getLast().getPublicKey());
        assertThat(((RSAPublicKey) certificate(grown, "tls.crt").getPublicKey()).getModulus())
                .isEqualTo(privateKey(grown).getModulus());
    }

    /** The chart looks for names in the bytes, and verifies nothing. */
    private static Manifest namingThree(Manifest secret) throws GeneralSecurityException {
        var bytes = new String(certificate(secret, "tls.crt").getEncoded(), ISO_8859_1).replaceAll("roster-[3-6]\\.",
                "roster-x.");
        var pem = "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(bytes.getBytes(ISO_8859_1))
                + "\n-----END CERTIFICATE-----\n";
        var data = new HashMap<Object, Object>(secret.map("data"));
        data.put("tls.crt", Base64.getEncoder().encodeToString(pem.getBytes(US_ASCII)));
        return new Manifest(Map.of("apiVersion", "v1", "kind", "Secret", "data", data));
    }

    private void remember(Manifest secret) {
        kubernetes.put("/api/v1/namespaces/infra/secrets/demo-roster-cluster-tls",
                JsonMapper.shared().writeValueAsString(secret.content()));
    }

    @Test
    void certManagerSignsMembersByAnAuthorityThatSignsNothingElse() {
        var chart = Chart.render("{certManager: {members: true, clients: true}, tls: {validityDays: 90}}");
        var members = chart.only("Certificate", "demo-roster-members");

        assertThat(chart.matching("Secret")).isEmpty();
        assertThat(chart.pod("roster").items("spec.volumes")).extracting(volume -> volume.find("secret.secretName"))
                .contains(
                        members.text("spec.secretName"),
                        chart.only("Certificate", "demo-roster-clients").text("spec.secretName"));
        assertThat(members.texts("spec.dnsNames")).hasSize(7).contains("demo-roster-6.demo-roster-headless.infra.svc");
        assertThat(members.texts("spec.usages")).contains("server auth", "client auth");
        assertThat(members.text("spec.duration") + " " + members.text("spec.renewBefore")).isEqualTo("2160h 1080h");
        assertThat(chart.matching("Certificate")).filteredOn(
                other -> other.text("spec.issuerRef.name").equals(members.text("spec.issuerRef.name")))
                .containsExactly(members);
        var authority = chart.only("Certificate", "demo-roster-members-ca");
        assertThat(chart.only("Issuer", members.text("spec.issuerRef.name")).text("spec.ca.secretName"))
                .isEqualTo(authority.text("spec.secretName"));
        assertThat(authority.text("spec.privateKey.rotationPolicy")).as("or members would part at its renewal")
                .isEqualTo("Never");
    }

    @Test
    void certManagerAsksYourIssuerForClients() {
        var chart = ValueSet.CERT_MANAGER_WITH_AN_ISSUER.render();
        var clients = chart.only("Certificate", "demo-roster-clients");

        assertThat(chart.matching("Issuer")).isEmpty();
        assertThat(clients.map("spec.issuerRef")).isEqualTo(Map.of("name", "company", "kind", "ClusterIssuer"));
        assertThat(clients.texts("spec.dnsNames")).containsExactly("roster.example.org");
        assertThat(chart.container().text("readinessProbe.httpGet.scheme")).isEqualTo("HTTPS");
    }

    @Test
    void anOwnSecretIsUsedInstead() {
        var chart = Chart.render("tls: {existingSecret: mine}");

        assertThat(chart.matching("Secret")).isEmpty();
        assertThat(chart.statefulSet().items("spec.template.spec.volumes")).anySatisfy(
                volume -> assertThat(volume.find("secret.secretName")).isEqualTo("mine"));
    }

    private static Manifest secret(Chart chart) {
        var secret = chart.only("Secret", "demo-roster-cluster-tls");
        assertThat(secret.text("type")).isEqualTo("kubernetes.io/tls");
        return secret;
    }

    private static byte[] data(Manifest secret, String key) {
        return Base64.getDecoder().decode(secret.map("data").get(key).toString());
    }

    /** The chart's tool writes PKCS #1 ({@code BEGIN RSA PRIVATE KEY}), which the server has to understand. */
    private static RSAPrivateKey privateKey(Manifest secret) throws GeneralSecurityException {
        var content = PemContent.of(new String(data(secret, "tls.key"), US_ASCII));
        return (RSAPrivateKey) content.getPrivateKey();
    }

    private static X509Certificate certificate(Manifest secret, String key) throws GeneralSecurityException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(data(secret, key)));
    }
}
