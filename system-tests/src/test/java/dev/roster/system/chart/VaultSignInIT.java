package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.api.secrets.StoreConnection.Type;
import dev.roster.server.config.reference.StoreClient;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.secretstore.RemoteKeyWrapping;
import dev.roster.server.secretstore.StoreClients;
import dev.roster.server.settings.RosterProperties;
import dev.roster.system.secretstore.VaultServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Vault's Kubernetes auth method, with tokens that a real API server issues and reviews. */
@Tag("long")
class VaultSignInIT {
    private static final String ACCOUNTS = ControlPlane.NAMESPACE + "/serviceaccounts";

    private Instant now = Instant.EPOCH;

    @Test
    void theChartsSettingsSignInWithTheCurrentTokenOfThePod(@TempDir Path directory) throws Exception {
        try (ControlPlane kubernetes = new ControlPlane(KubernetesVersion.NEWEST, directory.resolve("kubernetes"));
                VaultServer vault = new VaultServer(directory.resolve("vault"))) {
            trust(vault, kubernetes);
            vault.put("shop/db", Map.of("password", "sesame"));
            String values = "secrets.transit.address=" + vault.uri() + ",secrets.transit.role=roster";
            kubernetes.helm("install", "demo", Path.of("../helm/roster").toAbsolutePath().toString(), "--set", values);
            Path file = directory.resolve("token");
            RosterProperties.Secrets settings = installedSettings(kubernetes, file);
            StoreClients clients = settings.clients(Map.of(), new RejectedSignIns(null, () -> now), () -> now);

            try (StoreClient store = clients.open(new StoreConnection(Type.VAULT_KV, vault.uri(), null, Auth.KUBERNETES,
                    "kubernetes", "roster", null, "secret", null, ""), "");
                    RemoteKeyWrapping keys = settings.transit().open(clients).orElseThrow()) {
                assertThatThrownBy(() -> store.read("shop/db"))
                        .hasMessageContaining("roster.secrets.kubernetes-token-file");

                Files.writeString(file, token(kubernetes, "demo-roster", "[\"other\"]"));
                assertThatThrownBy(() -> store.read("shop/db")).hasMessageContainingAll("rejects the sign-in",
                        "audience");

                Files.writeString(file, token(kubernetes, "demo-roster", "[\"vault\"]"));
                now = now.plusSeconds(30);
                assertThat(store.read("shop/db").fields()).containsEntry("password", "sesame");
                assertThat(keys.wrap(new byte[32], new byte[1]).masterKey()).isEqualTo("transit:roster:v1");
            }
        }
    }

    private static void trust(VaultServer vault, ControlPlane kubernetes) throws IOException {
        kubernetes.require("POST", ACCOUNTS, "{\"metadata\": {\"name\": \"vault\"}}");
        kubernetes.require("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", """
                {"metadata": {"name": "vault"}, "roleRef": {"kind": "ClusterRole", "name": "system:auth-delegator"},
                 "subjects": [{"kind": "ServiceAccount", "namespace": "infra", "name": "vault"}]}""");
        vault.post("sys/auth/kubernetes", Map.of("type", "kubernetes"));
        vault.post("auth/kubernetes/config", Map.of("kubernetes_host", "https://127.0.0.1:" + kubernetes.port(),
                "kubernetes_ca_cert", Files.readString(kubernetes.certificate()), "disable_local_ca_jwt", true,
                "token_reviewer_jwt", token(kubernetes, "vault", "[]")));
        vault.post("auth/kubernetes/role/roster", Map.of("bound_service_account_names", "demo-roster",
                "bound_service_account_namespaces", "infra", "audience", "vault", "token_policies",
                List.of(vault.transitPolicy(), vault.readPolicy("shop", "secret/data/shop/*"))));
    }

    /** No pod runs, so the token is in a file of the test. */
    private static RosterProperties.Secrets installedSettings(ControlPlane kubernetes, Path tokenFile) {
        Map<String, Object> variables = new HashMap<>();
        kubernetes.require("GET", "/apis/apps/v1/namespaces/infra/statefulsets/demo-roster", "")
                .items("spec.template.spec.containers.0.env")
                .forEach(one -> variables.put(one.text("name"), one.find("value")));
        assertThat(variables.put("ROSTER_SECRETS_KUBERNETESTOKENFILE", tokenFile.toString())).isNotNull();
        return new Binder(
                ConfigurationPropertySources.from(new SystemEnvironmentPropertySource("systemEnvironment", variables)))
                .bind("roster.secrets", RosterProperties.Secrets.class).get();
    }

    private static String token(ControlPlane kubernetes, String account, String audiences) {
        return kubernetes
                .require("POST", ACCOUNTS + "/" + account + "/token", "{\"spec\": {\"audiences\": " + audiences + "}}")
                .text("status.token");
    }
}
