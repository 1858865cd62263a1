package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.StubVault;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Secret stores in manifests. */
class ApplyStoresTest extends CommandTest {
    private static final String SECRETS = " --secrets=./secrets";

    @AutoClose
    private final StubVault vault = new StubVault();
    private final String store = "vault: {connection: {type: vault_kv, address: '" + vault.address()
            + "/', auth: token}, credentialFrom: token, access: [{items: ['*'], paths: [shop/*]}], pollInterval: 1d}";

    @BeforeEach
    void writeTheCredential() throws IOException {
        Files.createDirectory(folder.resolve("secrets"));
        write("secrets/token", "store-token\n");
    }

    @Test
    void createsChangesExportsAndPrunes() throws IOException {
        assertThat(apply(0, store, SECRETS)).contains("create store " + namespace + "/vault")
                .doesNotContain("store-token");
        apply(0, store, " --check");
        apply(0, store, " --check" + SECRETS);
        assertThat(apply(3, store.replace("1d", "2h"), " --check" + SECRETS)).contains("+ pollInterval: 2h")
                .doesNotContain("credentials");
        write("secrets/token", "next-token");
        assertThat(apply(0, store, SECRETS)).contains("its credentials change");

        String exported = roster(0, "export --namespace=" + namespace);
        assertThat(exported).contains("credentialFrom: " + namespace + ".vault").doesNotContain("next-token", "mount");
        write("exported.yaml", exported);
        roster(0, "apply ./exported.yaml --check --prune --set=" + namespace);

        admin().publish("orders", "properties", "password={vault}shop/db#password");
        assertThat(apply(1, "", " --prune --preview")).contains("is in use", "orders");
        admin().ok("DELETE", "/configs/orders", "");
        apply(0, "", " --prune");
        assertThat(admin().status("GET", "/secret-stores/vault", "")).isEqualTo(404);
    }

    @Test
    void aMistakeChangesNothing() throws IOException {
        assertThat(apply(1, store, "")).contains("a.yaml:1:", "credentialFrom must name a file");
        assertThat(apply(1, store.replace("credentialFrom: token,", ""), SECRETS)).contains("needs credentialFrom");
        assertThat(apply(1, store.replace("shop/*", "shop/*/db"), SECRETS)).contains("access[0].paths is 'shop/*/db'");
        assertThat(apply(1, store.replace("vault:", "safe:"), SECRETS)).contains("vault or aws");
        String many = IntStream.range(0, 17).mapToObj(i -> store.replace("vault:", "vault-" + i + ":"))
                .collect(Collectors.joining(","));
        assertThat(apply(1, many, SECRETS)).contains("limit of 16");
        assertThat(admin().read("/secret-stores").required("items")).isEmpty();
    }

    @Test
    void aNamespaceAdminChangesTheRulesButNotTheConnection() throws IOException {
        apply(0, store, SECRETS);
        become(user("ann", "none", false, "{'role': 'admin'}"));

        assertThat(apply(0, store.replace("shop/*", "bank/*"), "")).contains("bank/*");
        assertThat(apply(1, store.replace("auth:", "prefix: other/, auth:"), " --preview")).contains("access denied");
        assertThat(apply(1, "", " --prune --preview")).contains("only a global admin");
    }

    private String apply(int code, String stores, String options) throws IOException {
        write("a.yaml", "namespaces: {" + namespace + ": {secretStores: {" + stores + "}}}");
        return roster(code, "apply ./a.yaml --set=" + namespace + options);
    }
}
