package dev.roster.server.overview;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ConfigView.ItemPage;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.PastSecrets;
import dev.roster.server.config.check.PropertyReaders;
import dev.roster.server.config.effective.ConfigSearch;
import dev.roster.server.config.effective.ConfigSearch.SearchPage;
import dev.roster.server.config.effective.SearchQuery;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.health.InstanceAddresses;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Application;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches the services, instances, items and documents that the caller may read, in the local replica. Thread-safe.
 * Names are searched in one call; documents as far as {@link ConfigSearch#scan} gets.
 *
 * <p>Exact names rank first, then prefixes. One response parses about 1 MB of documents; a cursor leads to the
 * properties of the rest, and the caller adds up the counts.
 */
public final class Search {
    /** Maximum number of hits of each kind in a response. */
    private static final int MAX_LIMIT = 1000;

    private final Store store;
    private final HealthSurvey survey;

    public Search(Store store, HealthSurvey survey) {
        this.store = store;
        this.survey = survey;
    }

    /**
     * Searches.
     *
     * @param from where an earlier search has stopped reading documents, null for a new one; names are not searched again
     * @param readers whether to find the applications that read the property too, which takes reading their metadata
     */
    public Found find(Caller caller, Question question, SearchPage.@Nullable Position from, boolean readers) {
        ReadView view = from == null ? store.view() : PastSecrets.viewAt(store, new Revision(from.revision()));
        ConfigView config = new ConfigView(view);
        Hits<SearchPage.Hit> properties = question.hits();
        ConfigSearch.Scan scan = ConfigSearch.scan(config, caller, question.namespace(), question.text(),
                from == null ? null : from.item(), hit -> properties.add(hit.item().namespace(), hit));
        Found found = new Found(config.revision(), question.hits(), question.hits(), question.hits(), properties,
                question.hits(), scan);
        if (from == null) {
            findInRegistry(view, caller, question, found);
            findItems(config, caller, question, found.items());
        }
        if (from == null && readers) {
            new PropertyReaders(view, question.text()).find(question.namespace(),
                    (namespace, application) -> caller.may(Role.READER,
                            AccessScope.of(AccessScope.Kind.ITEMS, namespace, application)))
                    .forEach(reader -> found.readers().add(reader.namespace(), reader));
        }
        return found;
    }

    private void findInRegistry(ReadView view, Caller caller, Question question, Found found) {
        RegistryView registry = RegistryView.withUnhealthy(view);
        NamespaceName only = question.namespace();
        List<ServiceHealth> readable = (only == null ? registry.namespaces().stream() : Stream.of(only))
                .filter(namespace -> caller.maySomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES))
                .flatMap(namespace -> survey.byName(namespace).stream())
                .filter(service -> caller.may(Role.READER, service.key().place())).toList();
        Set<ServiceKey> registered = readable.stream().map(ServiceHealth::key).collect(Collectors.toSet());
        // An application exists from the creation of its account.
        Stream<ServiceHealth> others = Application.all(view)
                .filter(name -> only == null || only.equals(name.namespace()))
                .filter(name -> ServiceName.isValid(name.name()))
                .map(name -> new ServiceKey(name.namespace(), new ServiceName(name.name())))
                .filter(key -> !registered.contains(key) && caller.may(Role.READER, key.place()))
                .map(HealthSurvey::unregistered);
        question.named(Stream.concat(readable.stream(), others).toList(), question::nameOf)
                .forEach(service -> found.services().add(service.key().namespace(), service));
        for (ServiceHealth service : readable) {
            found.instances().add(service.key().namespace(), service.addresses().count(question.text()),
                    () -> registry.service(service.key()).instances().stream()
                            .filter(instance -> InstanceAddresses.has(instance, question.text())));
        }
    }

    private static void findItems(ConfigView config, Caller caller, Question question, Hits<ItemPage.Entry> hits) {
        List<ItemKey> readable = config.itemKeys(question.namespace(), null,
                item -> caller.may(Role.READER, item.place()), Integer.MAX_VALUE);
        question.named(readable, item -> item.name().value()).forEach(item -> hits.add(item.namespace(), 1,
                () -> config.findLast(item).map(current -> new ItemPage.Entry(item, current)).stream()));
    }

    /**
     * A search query.
     *
     * @param namespace the namespace, null for all
     * @param text the text; case and surrounding spaces are ignored
     * @param offset the number of hits of each kind to skip
     * @param limit most hits of each kind
     */
    public record Question(@Nullable NamespaceName namespace, String text, int offset, int limit) {

        /** Rejects out-of-range values with {@link InvalidArgumentException}. */
        public Question {
            if (text.isBlank() || text.length() > SearchQuery.MAX_CHARACTERS) {
                throw new InvalidArgumentException("text", text, "1 to " + SearchQuery.MAX_CHARACTERS + " characters");
            }
            InvalidArgumentException.checkRange("offset", offset, 0, Integer.MAX_VALUE);
            InvalidArgumentException.checkRange("limit", limit, 0, MAX_LIMIT);
            text = text.strip().toLowerCase(Locale.ROOT);
        }

        /** Returns the original name of a service if that has the text, else its name in Roster. */
        private String nameOf(ServiceHealth service) {
            String original = service.originalName();
            return original != null && original.toLowerCase(Locale.ROOT).contains(text)
                    ? original
                    : service.key().name().value();
        }

        private <T> Hits<T> hits() {
            return new Hits<>(offset, limit);
        }

        /** Returns the hits by name: exact matches, then prefix matches, then other names containing the text. */
        private <T> Stream<T> named(List<T> all, Function<T, String> name) {
            Function<T, String> lower = name.andThen(one -> one.toLowerCase(Locale.ROOT));
            return all.stream().filter(one -> lower.apply(one).contains(text))
                    .sorted(Comparator.comparing((T one) -> !lower.apply(one).equals(text))
                            .thenComparing(one -> !lower.apply(one).startsWith(text)));
        }
    }

    /** What was found at a revision or later, and how far documents were read for it. */
    public record Found(long revision, Hits<ServiceHealth> services, Hits<RegisteredInstance> instances,
            Hits<ItemPage.Entry> items,
            Hits<SearchPage.Hit> properties, Hits<PropertyReaders.Reader> readers, ConfigSearch.Scan scan) {

        /** Returns the namespaces that have a hit, by name. */
        public List<NamespaceName> namespaces() {
            return Stream.of(services, instances, items, properties, readers)
                    .flatMap(hits -> hits.namespaces().stream())
                    .distinct().sorted().toList();
        }
    }
}
