package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckRequest;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.upgrade.UpgradeGate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Headers of checks during an upgrade, and while the key is unavailable. */
class CheckHeadersUpgradeTest implements CheckHeaders.Cipher {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final InstanceKey KEY = new InstanceKey(
            new ServiceKey(NamespaceName.DEFAULT, new ServiceName("orders")), new InstanceId("a"));
    private static final Check CHECK = new Check(new CheckId("web"), new CheckMethod.Http("/", null, null,
            new CheckMethod.Schedule(Duration.ofSeconds(10), Duration.ofSeconds(1), 1, 1),
            new CheckRequest("GET", Map.of("Authorization", List.of("Bearer a")))), CheckStatus.CRITICAL, null);
    private static final Registration PLAIN = new Registration("127.0.0.1", 80, false, Duration.ofSeconds(30), null,
            Map.of()).withChecks(List.of(CHECK));

    @AutoClose
    private final LocalStore local = new LocalStore(DataVersion.PREVIOUS);
    private final Store store = new UpgradeGate(local.store);
    private final CheckHeaders headers = new CheckHeaders(store, this);
    private final ServiceCatalog catalog = new ServiceCatalog(store, local.clock, new Random(1), RegistryRules.DEFAULT,
            headers);
    private boolean unavailable;

    @Override
    public String encrypt(NamespaceName namespace, byte[] data) {
        if (unavailable) {
            throw new IllegalStateException("unavailable");
        }
        return HexFormat.of().formatHex(data);
    }

    @Override
    public byte[] decrypt(NamespaceName namespace, String encrypted) {
        return HexFormat.of().parseHex(encrypted);
    }

    @Test
    void keepTheOldFormatUntilTheUpgradeIsFinalizedAndTheirStateAfterIt() {
        assertThat(catalog.register(EDITOR, KEY, PLAIN).instance().registration()).isEqualTo(PLAIN);
        new InstanceHealth(store, local.clock, new Random(2)).record(KEY, CHECK, CheckStatus.PASSING, "");
        assertThat(headers.canEncrypt(PLAIN)).isFalse();

        Outcome.await(store.agreeOn(DataVersion.NEWEST));
        headers.encryptStored(KEY);

        RegisteredInstance stored = catalog.getInstance(EDITOR, KEY);
        assertThat(stored.registration()).isNotEqualTo(PLAIN);
        assertThat(catalog.isRegisteredAs(stored, PLAIN)).isTrue();
        assertThat(stored.checks()).extracting(CheckState::status).containsExactly(CheckStatus.PASSING);
    }

    @Test
    void areNotStoredInPlainTextWhileTheKeyIsUnavailable() {
        Outcome.await(store.agreeOn(DataVersion.NEWEST));
        unavailable = true;

        assertThatThrownBy(() -> catalog.register(EDITOR, KEY, PLAIN)).hasMessage("unavailable");
        assertThat(catalog.findInstance(EDITOR, KEY)).isEmpty();
    }
}
