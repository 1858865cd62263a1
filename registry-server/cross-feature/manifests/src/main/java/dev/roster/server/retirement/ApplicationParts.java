package dev.roster.server.retirement;

import dev.roster.routing.Lanes;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.reference.OwnSecret;
import dev.roster.server.history.DecisionHistory;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.StoredService;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Application;
import dev.roster.server.security.ApplicationAccess;
import dev.roster.server.security.ApplicationAccess.Held;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one environment keeps under an application's name, at one revision. Checks no access. */
final class ApplicationParts {
    private static final List<String> OF_A_RUNNING_CANARY = List.of("canaries/", "canary-pauses/", "canary-causes/");
    /** The kinds that stay until it can no longer be brought back. */
    private static final List<String> KEPT = List.of("canary-versions/", "config/metadata/",
            "config/metadata-descriptions/");

    final ApplicationName name;
    final ApplicationAccess access;
    final @Nullable Application account;
    /** False for the account alone. */
    final boolean whole;
    /** The items that are certainly its own. */
    final List<ItemKey> items = new ArrayList<>();
    /** Items such as {@code orders-api}, which can be a profile or an application without account and instance. */
    final List<ItemKey> doubtful = new ArrayList<>();
    private final ReadView view;
    private final NamespaceName namespace;

    ApplicationParts(ReadView view, ApplicationName name, boolean whole) {
        this.view = view;
        this.name = name;
        namespace = name.namespace();
        access = new ApplicationAccess(view, name);
        account = access.account().orElse(null);
        this.whole = whole && (account == null || !account.pipeline());
        if (this.whole) {
            findItems();
        }
    }

    private void findItems() {
        List<String> all = new ConfigView(view).itemNames(namespace, Integer.MAX_VALUE);
        Set<String> profiles = new HashSet<>(List.of("default", namespace.value()));
        Application.names(view, namespace)
                .forEach(other -> profiles.addAll(Application.find(view, namespace, other).orElseThrow().profiles()));
        RetiredRecord.find(view, name).map(RetiredRecord::account).ifPresent(old -> profiles.addAll(old.profiles()));
        String prefix = name.name() + "-";
        for (String item : all) {
            if (ApplicationItems.belongs(item, name.name(), other -> RetiredRecord.exists(view, namespace, other)
                    || ApplicationItems.isApplication(view, namespace, other))) {
                String profile = item.startsWith(prefix) ? item.substring(prefix.length()) : "default";
                (profiles.contains(profile) || all.contains(ApplicationItems.SHARED + "-" + profile) ? items : doubtful)
                        .add(new ItemKey(namespace, new ItemName(item)));
            }
        }
    }

    List<String> itemNames() {
        return items.stream().map(item -> item.name().value()).toList();
    }

    List<Held> grantsOfOthers() {
        return whole ? access.grantsOnIt(Set.copyOf(itemNames())) : List.of();
    }

    /** Returns its instances, also those in lanes. */
    List<String> instances() {
        return services().flatMap(service -> RegistryView.withUnhealthy(view).service(service).instances().stream())
                .map(instance -> name.name() + "/" + instance.key().id()).toList();
    }

    private Stream<ServiceKey> services() {
        return Stream.of(name.name(), Lanes.companionOf(name.name()))
                .filter(service -> ServiceName.isValid(service) && (account == null || !account.pipeline()))
                .map(service -> new ServiceKey(namespace, new ServiceName(service)));
    }

    Value definition() {
        return services().findFirst().filter(_ -> whole).map(service -> new StoredService(service).definition(view))
                .orElse(Value.EMPTY);
    }

    /** Returns the keys that go at once, apart from access and items. */
    List<KeyRange> serviceKeys() {
        return whole
                ? present(Stream.of(services().flatMap(service -> new StoredService(service).ranges().stream()),
                        services().map(
                                service -> KeyRange.prefix("log-levels/" + namespace + '/' + service.name() + '!')),
                        OF_A_RUNNING_CANARY.stream().map(kind -> KeyRange.of(Key.of(kind + path()))),
                        Stream.of(KeyRange.prefix("config/forecasts/" + path() + '/'))))
                : List.of();
    }

    /** Returns the keys that go last. A secret that is shared with other items stays. */
    List<KeyRange> keptKeys() {
        return present(Stream.of(KEPT.stream().map(kind -> KeyRange.of(Key.of(kind + path()))),
                Stream.of(new DecisionHistory(namespace, DecisionHistory.Type.CANARY, name.name()).keys()),
                secrets(false).stream()
                        .map(secret -> KeyRange.of(Key.of("config/own-secret/" + namespace + '/' + secret)))));
    }

    /** Returns the paths of its secrets in Roster's own store. */
    List<String> secrets(boolean shared) {
        return whole
                ? OwnSecret.all(view, namespace).stream()
                        .filter(secret -> secret.name().owner().name().value().equals(name.name())
                                && secret.sharedWith().isEmpty() != shared)
                        .map(secret -> secret.name().path()).toList()
                : List.of();
    }

    private List<KeyRange> present(Stream<Stream<KeyRange>> ranges) {
        return ranges.flatMap(some -> some).filter(range -> view.count(range) > 0).toList();
    }

    /** Returns whether a retirement has anything to do. */
    boolean exist() {
        return account != null || !items.isEmpty() || !serviceKeys().isEmpty() || !grantsOfOthers().isEmpty()
                || (whole && RetiredRecord.find(view, name).filter(RetiredRecord::whole).isEmpty()
                        && !keptKeys().isEmpty());
    }

    /** Describes what goes, apart from its items. */
    Stream<String> describe() {
        int tokens = access.tokens().size();
        return Stream.of(Stream.ofNullable(account).map(_ -> "service account " + name),
                Stream.of(tokens + (tokens == 1 ? " token of " : " tokens of ") + name).filter(_ -> tokens > 0),
                Stream.concat(access.ownGrants().stream(), grantsOfOthers().stream()).map(ApplicationParts::describe),
                Stream.of("service " + path() + ", with its definition and instances")
                        .filter(_ -> !serviceKeys().isEmpty()),
                secrets(false).stream()
                        .map(secret -> "secret " + namespace + '/' + secret
                                + " (kept while the application can be brought back)"))
                .flatMap(lines -> lines);
    }

    static String describe(Held held) {
        return "grant "
                + held.grant().toString().replace("items/owner:", "owner/").replace("items/on-call:", "on_call/")
                + " of " + held.holder() + " in " + held.namespace();
    }

    private String path() {
        return namespace + "/" + name.name();
    }
}
