package dev.roster.server.protocol.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantsTest {
    private final Tenants tenants = new Tenants(NamespaceName.DEFAULT, List.of("dev"));

    @ParameterizedTest
    @CsvSource({"'', default", "public, default", "dev, dev", "Dev, dev-f70047097178c783",
            "default, default-01d093272c22d043", "a_b, a-b-0f075be92cb18103"})
    void namespacesOfTenantsNeverChange(String tenant, String namespace) {
        assertThat(tenants.namespace(tenant)).hasToString(namespace);
    }

    @Test
    void theAnonymousRoleReachesOnlyTenantsThatAreNamed() {
        assertThat(tenants.scope("dev").admitsAnonymous()).isTrue();
        assertThat(tenants.scope("Dev").admitsAnonymous()).isFalse();
    }
}
