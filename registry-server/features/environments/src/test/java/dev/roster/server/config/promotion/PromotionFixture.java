package dev.roster.server.config.promotion;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.Upstream;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.effective.EffectiveConfigs;
import dev.roster.server.config.effective.Target;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.specific.SpecificProperties;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.MemorySecretStore;
import dev.roster.server.fixture.Vaults;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** A store with two environments of the application {@code orders}. */
abstract class PromotionFixture {
    static final NamespaceName STAGING = new NamespaceName("staging");
    static final NamespaceName PRODUCTION = new NamespaceName("production");
    static final Caller EDITOR = Callers.of(Role.EDITOR);
    static final Caller KEYHOLDER = readingSecretsOf(STAGING, PRODUCTION);
    static final Route ORDERS = route(List.of(), List.of());

    final LocalStore local = new LocalStore();
    final MemorySecretStore remote = new MemorySecretStore(local);
    final SecretVault vault = Vaults.open(local).with(remote.clients);
    final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry(), vault);
    final ChangeSets sets = new ChangeSets(local.store, local.clock, vault);
    final SpecificProperties specific = new SpecificProperties(local.store);
    final Promotions promotions = new Promotions(local.store, new EffectiveConfigs(local.store), sets, vault,
            Upstream.NONE, null, local.clock);

    @AfterEach
    void close() {
        local.close();
    }

    static Caller readingSecretsOf(NamespaceName... namespaces) {
        return new Caller("keyholder", Role.EDITOR, Caller.Means.TOKEN, "127.0.0.1", null,
                SecretsRight.of(Set.of(namespaces)));
    }

    static Route route(List<String> fromProfiles, List<String> toProfiles) {
        return new Route(STAGING, PRODUCTION, new Route.Application(new Target(STAGING, "orders", fromProfiles),
                new Target(PRODUCTION, "orders", toProfiles)));
    }

    static ItemKey key(NamespaceName namespace, String item) {
        return new ItemKey(namespace, new ItemName(item));
    }

    final void publish(NamespaceName namespace, String item, String yaml) {
        publish(namespace, item, DocumentFormat.YAML, yaml);
    }

    final void publish(NamespaceName namespace, String item, DocumentFormat format, String content) {
        Expectation expected = releases.findRelease(EDITOR, key(namespace, item))
                .<Expectation>map(found -> new Expectation.Version(found.entry().version()))
                .orElse(new Expectation.Absent());
        releases.publish(EDITOR, key(namespace, item), new Publication(format, content, null), expected);
    }

    final void mark(NamespaceName namespace, String item, String name) {
        specific.change(EDITOR, key(namespace, item), List.of(name), List.of());
    }

    final Selection properties(String... names) {
        return new Selection(local.store.view().revision().value(), List.of(names), List.of());
    }

    final Selection items(String... names) {
        return new Selection(local.store.view().revision().value(), List.of(),
                Stream.of(names).map(ItemName::new).toList());
    }

    final Promoted promote(Caller caller, Route route, Selection selection) {
        return promotions.promote(caller, route, selection, new ChangeSet.About("Promotion", null));
    }

    /** Promotes, and publishes the change set. */
    final Promoted apply(Caller caller, Route route, Selection selection) {
        Promoted promoted = promote(caller, route, selection);
        new ChangeSetPublisher(local.store, releases, local.clock).publish(EDITOR, promoted.changeSet().key(),
                promoted.changeSet().number(), Set.of());
        return promoted;
    }

    final String stored(NamespaceName namespace, String item) {
        return releases.getRelease(EDITOR, key(namespace, item)).content();
    }

    /** Returns an item of production with its secrets decrypted. */
    final String plain(String item) {
        return new ConfigSecrets(vault).show(releases.getRelease(EDITOR, key(PRODUCTION, item)), SecretForm.PLAIN)
                .content();
    }

    /** Returns each differing property with its obstacle, if it has one. */
    final List<String> differing(Caller caller, Route route) {
        return promotions.compare(caller, route).properties().stream()
                .map(one -> one.name() + (one.obstacle() == null ? "" : " " + one.obstacle())).toList();
    }
}
