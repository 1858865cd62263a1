package dev.roster.server.config.promotion;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.CopyGuard;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.BulkEdits.Source;
import dev.roster.server.config.edit.PropertyEditException;
import dev.roster.server.config.edit.PropertyEdits;
import dev.roster.server.config.edit.Setting;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.promotion.Differences.Mark;
import dev.roster.server.config.promotion.Differences.Obstacle;
import dev.roster.server.config.promotion.Differences.Property;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.SpringDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares an application's properties on both sides, and drafts those that are selected. Not thread-safe. */
final class PropertyPromotion {
    private static final String ON_PROFILE = "spring.config.activate.on-profile";
    /** How Spring Boot reads an empty mapping or list, which gives way to a new child. */
    private static final Set<String> EMPTY = Set.of("", "{}", "[]");

    private final Workspace space;
    private final Route.Application application;
    private final List<ItemName> order;
    private final Resolved source;
    private final Resolved target;
    private final Marks marks;
    private final CopyGuard.Rule guard;
    /** For each of the target's items, the names that its active documents set. */
    private final Map<ItemName, Set<String>> setBy = new LinkedHashMap<>();
    /** The activation conditions that hold in the target; documents are renumbered by edits, but keep these. */
    private final Set<Map<String, String>> active = new HashSet<>(Set.of(Map.of()));
    private final Map<ItemName, PropertyEdits> sources = new HashMap<>();
    private final Map<ItemName, PropertyEdits> edited = new HashMap<>();
    /** The formats of the items that are created. */
    private final Map<ItemName, DocumentFormat> formats = new HashMap<>();

    private final IdentityHashMap<SpringDocument, Map<String, Setting>> settings = new IdentityHashMap<>();

    /** The copies for each existing document, which are made together. */
    private final Map<Place, List<Source>> pending = new LinkedHashMap<>();

    private record Place(ItemName item, int document) {}

    /** Reads both sides, the target with the drafts made so far. */
    PropertyPromotion(Workspace space, Route.Application application) {
        this.space = space;
        this.application = application;
        this.order = application.target().items();
        this.source = new Resolved(space.configs, application.source(), item -> space.stored(space.route.source(item)));
        this.target = new Resolved(space.configs, application.target(), space::drafted);
        this.marks = new Marks(space.view, space.route.applicationItems());
        this.guard = space.guard.forApplication(order.stream().map(space.route::target).toList(),
                source.settings().values());
        source.releases().values().forEach(space.secrets::learn);
        order.forEach(item -> space.stored(space.route.target(item)).ifPresent(space.secrets::learn));
        target.releases().forEach((item, release) -> {
            List<SpringDocument> documents = space.configs.documentsOf(release).documents();
            for (int i = 0; i < documents.size(); i++) {
                if (target.isActive(item, i)) {
                    active.add(Setting.conditions(documents.get(i)));
                    setBy.computeIfAbsent(item, _ -> new HashSet<>()).addAll(Setting.of(documents.get(i)).keySet());
                }
            }
        });
    }

    boolean isComplete() {
        return source.isComplete() && target.isComplete();
    }

    /** Returns how many settings there are on either side. */
    int size() {
        return identities(source, target).size();
    }

    /** Returns the settings that differ, by name. */
    List<Property> differences() {
        return identities(source, target).stream().flatMap(identity -> difference(identity).stream())
                .sorted(Comparator.comparing(Property::name)).toList();
    }

    /** Returns how a setting differs, empty if it does not. */
    Optional<Property> difference(String identity) {
        Setting from = source.settings().get(identity);
        Setting to = target.settings().get(identity);
        if (space.secrets.same(from, to)) {
            return Optional.empty();
        }
        List<ItemName> items = from == null
                ? order.stream().filter(item -> setBy.getOrDefault(item, Set.of()).contains(identity)).toList()
                : List.of(destination(from, to));
        List<Mark> covering = marks.covering(from, to);
        Obstacle obstacle = covering.isEmpty() ? obstacle(from, items) : Obstacle.ENVIRONMENT_SPECIFIC;
        return Optional.of(new Property(Objects.requireNonNullElse(from, to).name(),
                from == null ? null : source.origin(from), to == null ? null : target.origin(to), items,
                obstacle == null && guard.keeps(from, to) ? Obstacle.SECRET : obstacle, covering, obstacle == null));
    }

    private @Nullable Obstacle obstacle(@Nullable Setting from, List<ItemName> items) {
        if (from != null && from.hasSecret() && !space.secrets.mayMove()) {
            return Obstacle.SECRET;
        }
        if (!items.stream().allMatch(space::mayEdit)) {
            return Obstacle.READ_ONLY;
        }
        boolean isEditable = items.stream().map(target.releases()::get)
                .allMatch(release -> release == null || PropertyEdits.supports(release.entry().format()));
        return isEditable && isComplete() ? null : Obstacle.UNSUPPORTED;
    }

    /** A value in an earlier item would stay overridden, and one in a shared item would reach other applications. */
    private ItemName destination(Setting from, @Nullable Setting to) {
        ItemName counterpart = application.counterpart(source.origin(from).item());
        ItemName present = to == null ? counterpart : target.origin(to).item();
        return order.indexOf(present) > order.indexOf(counterpart) ? present : counterpart;
    }

    /**
     * Drafts selectable differences, and checks that the application gets exactly these.
     *
     * @return the copied ciphertexts
     * @throws PropertyEditException if a document cannot be edited that way
     */
    Set<String> draft(List<Property> selected) {
        Set<String> copied = new HashSet<>();
        // Removals come first: a new value may take the place of a mapping.
        Map<ItemName, List<String>> removed = new HashMap<>();
        selected.stream().filter(property -> property.from() == null).forEach(property -> property.items()
                .forEach(item -> removed.computeIfAbsent(item, _ -> new ArrayList<>())
                        .add(Setting.identity(property.name()))));
        removed.forEach(this::remove);
        for (Property property : selected) {
            Setting from = source.settings().get(Setting.identity(property.name()));
            if (from != null) {
                copy(from, property.items().getFirst());
                from.values().stream().map(DocumentProperty::value).filter(SecretText::hasToken).forEach(copied::add);
            }
        }
        pending.forEach((place, copies) -> edited.put(place.item,
                space.edits().copy(textOf(place.item), place.document, copies)));
        edited.forEach((item, text) -> space.put(item, formatOf(item), text.content()));
        verify(selected.stream().map(property -> Setting.identity(property.name())).collect(Collectors.toSet()));
        return copied;
    }

    /** Returns the source's items that values were copied from. */
    List<Release> copiedFrom() {
        return sources.keySet().stream().map(this::sourceItem).toList();
    }

    private void remove(ItemName item, List<String> identities) {
        PropertyEdits text = textOf(item);
        for (int i = text.documents().size() - 1; i >= 0; i--) {
            SpringDocument document = text.documents().get(i);
            if (active.contains(Setting.conditions(document))) {
                text = space.edits().delete(text, i,
                        identities.stream().map(settingsOf(document)::get).filter(Objects::nonNull).toList());
            }
        }
        edited.put(item, text);
    }

    private Map<String, Setting> settingsOf(SpringDocument document) {
        return settings.computeIfAbsent(document, Setting::of);
    }

    private void copy(Setting setting, ItemName item) {
        ItemName origin = source.origin(setting).item();
        Release release = sourceItem(origin);
        PropertyEdits from = sources.computeIfAbsent(origin,
                _ -> PropertyEdits.of(release.entry().format(), release.content()));
        String first = setting.values().getFirst().path();
        int fromDocument = last(from, i -> source.isActive(origin, i)
                && from.documents().get(i).properties().containsKey(first));
        if (!target.releases().containsKey(item)) {
            formats.putIfAbsent(item, release.entry().format());
        }
        PropertyEdits text = textOf(item);
        Map<String, String> conditions = conditionsFor(Setting.conditions(from.documents().get(fromDocument)));
        int document = documentFor(text, Setting.identity(setting.name()), conditions);
        Source copy = new Source(
                Objects.requireNonNull(
                        settingsOf(from.documents().get(fromDocument)).get(Setting.identity(setting.name()))),
                from, fromDocument);
        if (document < text.documents().size()) {
            pending.computeIfAbsent(new Place(item, document), _ -> new ArrayList<>()).add(copy);
        } else {
            edited.put(item,
                    space.edits().copy(
                            conditions.isEmpty() ? text : withConditions(text, conditions, from, fromDocument),
                            document, List.of(copy)));
        }
    }

    /** A value that the source has only for a profile must not reach the target's other profiles. */
    private Map<String, String> conditionsFor(Map<String, String> ofSource) {
        if (ofSource.isEmpty() || active.contains(ofSource)
                || application.source().profiles().equals(application.target().profiles())) {
            return ofSource;
        }
        List<String> profiles = application.targetProfiles().isEmpty()
                ? application.target().profiles()
                : application.targetProfiles();
        return Map.of(Setting.identity(ON_PROFILE), profiles.isEmpty() ? "default" : profiles.getLast());
    }

    /** Returns the document in which a value wins; the one after the last if a new one is needed. */
    private int documentFor(PropertyEdits text, String identity, Map<String, String> conditions) {
        List<SpringDocument> documents = text.documents();
        int winner = last(text, i -> active.contains(Setting.conditions(documents.get(i)))
                && settingsOf(documents.get(i)).containsKey(identity));
        if (winner >= 0 && (conditions.isEmpty() || !Setting.conditions(documents.get(winner)).isEmpty())) {
            return winner;
        }
        return IntStream.range(winner + 1, documents.size())
                .filter(i -> Setting.conditions(documents.get(i)).equals(conditions)).findFirst()
                .orElse(documents.size());
    }

    private PropertyEdits withConditions(PropertyEdits text, Map<String, String> conditions, PropertyEdits from,
            int fromDocument) {
        int document = text.documents().size();
        SpringDocument model = from.documents().get(fromDocument);
        active.add(conditions);
        space.charge(text.content());
        if (!conditions.equals(Setting.conditions(model))) {
            return text.set(document, ON_PROFILE, conditions.values().iterator().next());
        }
        PropertyEdits result = text;
        for (Setting condition : Setting.of(model).values().stream().filter(Setting::isCondition).toList()) {
            space.charge(result.content());
            result = result.copy(document, condition.name(), from, fromDocument);
        }
        return result;
    }

    private void verify(Set<String> selected) {
        Resolved result = new Resolved(space.configs, application.target(), space::drafted);
        Set<String> identities = identities(result, target);
        identities.addAll(selected);
        for (String identity : identities) {
            Setting wanted = (selected.contains(identity) ? source : target).settings().get(identity);
            Setting actual = result.settings().get(identity);
            boolean gaveWay = actual == null && wanted != null && EMPTY.contains(wanted.text())
                    && selected.stream().anyMatch(other -> other.startsWith(identity + "."));
            if (!gaveWay && !Setting.same(wanted, actual, UnaryOperator.identity())) {
                throw new InvalidArgumentException("properties", Objects.requireNonNullElse(wanted, actual).name(),
                        selected.contains(identity)
                                ? "a property that the target does not override: promote the whole item, or edit it"
                                : "a selection that changes no other property, but this one would change: select it"
                                        + " too, or promote the whole item");
            }
        }
    }

    private PropertyEdits textOf(ItemName item) {
        return edited.computeIfAbsent(item, _ -> {
            Release release = target.releases().get(item);
            DocumentFormat format = formatOf(item);
            return PropertyEdits.of(format,
                    release != null ? release.content() : format == DocumentFormat.JSON ? "{}\n" : "");
        });
    }

    private DocumentFormat formatOf(ItemName item) {
        Release release = target.releases().get(item);
        return release == null ? Objects.requireNonNull(formats.get(item)) : release.entry().format();
    }

    private Release sourceItem(ItemName item) {
        return Objects.requireNonNull(source.releases().get(item));
    }

    private static int last(PropertyEdits text, IntPredicate wanted) {
        return IntStream.iterate(text.documents().size() - 1, i -> i >= 0, i -> i - 1).filter(wanted).findFirst()
                .orElse(-1);
    }

    private static Set<String> identities(Resolved one, Resolved other) {
        Set<String> identities = new LinkedHashSet<>(one.settings().keySet());
        identities.addAll(other.settings().keySet());
        return identities;
    }
}
