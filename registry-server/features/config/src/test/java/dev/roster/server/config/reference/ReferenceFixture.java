package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreFailure;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.LocalKeyWrapping;
import dev.roster.server.config.secret.MasterKey;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.MemorySecretStore;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A namespace whose items {@code orders*} may refer to the paths {@code orders/*}. */
abstract class ReferenceFixture {

    static final NamespaceName HERE = NamespaceName.DEFAULT;
    static final ItemKey ORDERS = item("orders");
    static final Caller ADMIN = Callers.of(Role.ADMIN);
    static final Caller WITH_SECRETS = new Caller("orders", ADMIN.rights(), Caller.Means.TOKEN, "127.0.0.1", null,
            SecretsRight.EVERYWHERE, 0);
    static final String LOGIN = "user={vault}orders/db#username\npassword={vault}orders/db#password\n";

    final LocalStore local = new LocalStore();
    final MemorySecretStore remote = new MemorySecretStore(local);
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final LocalKeyWrapping wrapping = new LocalKeyWrapping(() -> List.of(new MasterKey(new byte[32])), () -> {},
            new SecureRandom());
    final SecretVault vault = new SecretVault(local.store, wrapping, new SecureRandom(), local.clock, meters)
            .with(remote.clients);
    final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters, vault);
    /** Stores references as text and leaves earlier versions alone, as earlier releases did. */
    final ConfigReleases earlierRelease = new ConfigReleases(local.store, local.clock, meters,
            new SecretVault(local.store, wrapping, new SecureRandom(), local.clock, meters));
    final SecretStores stores = new SecretStores(local.store, vault, remote.clients, local.clock);
    final StorePoller poller = poller();

    @BeforeEach
    void bind() {
        rotate(1);
        remote.bind(local, vault, HERE, null, "orders*", "orders/*");
    }

    @AfterEach
    void close() {
        local.close();
    }

    final StorePoller poller() {
        return new StorePoller(local.store, vault, remote.clients, new AuditLog(), Runnable::run, local.clock, meters);
    }

    static ItemKey item(String name) {
        return new ItemKey(HERE, new ItemName(name));
    }

    static String login(int generation) {
        return "user=u" + generation + "\npassword=password-" + generation + "\n";
    }

    void rotate(int generation) {
        remote.secrets.put("orders/db", Map.of("username", "u" + generation, "password", "password-" + generation));
    }

    void pollEachSecond(int seconds) {
        for (int second = 0; second < seconds; second++) {
            local.pass(Duration.ofSeconds(1));
            poller.round();
        }
    }

    void poll() {
        local.pass(Duration.ofSeconds(30));
        poller.round();
    }

    Release publish(String properties) {
        return publish(ADMIN, ORDERS, DocumentFormat.PROPERTIES, properties);
    }

    Release publish(Caller caller, ItemKey item, DocumentFormat format, String content) {
        Expectation expected = releases.findRelease(ADMIN, item)
                .<Expectation>map(one -> new Expectation.Version(one.entry().version()))
                .orElse(new Expectation.Absent());
        return AuditContext.during(new AuditContext.Act(caller, "config.publish", Map.of(), null),
                () -> releases.publish(caller, item, new Publication(format, content, null), expected).release());
    }

    void publishEarlier(ItemKey item, String properties) {
        earlierRelease.publish(ADMIN, item, new Publication(DocumentFormat.PROPERTIES, properties, null),
                new Expectation.Unread(releases.findRelease(ADMIN, item).map(one -> one.entry().version()).orElse(0L)));
    }

    Release shown(ItemKey item, SecretForm form) {
        return new ConfigSecrets(vault).show(releases.getRelease(ADMIN, item), form);
    }

    String delivered() {
        return shown(ORDERS, SecretForm.PLAIN).content();
    }

    List<StoreFailure.Cause> causes() {
        return new ReferenceStatuses(local.store.view()).failing(HERE).stream().map(one -> one.failure().cause())
                .toList();
    }
}
