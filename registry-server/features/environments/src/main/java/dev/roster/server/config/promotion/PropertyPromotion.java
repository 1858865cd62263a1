package dev.roster.server.config.promotion;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.CopyGuard;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.PropertyEditException;
import dev.roster.server.config.edit.PropertyEdits;
import dev.roster.server.config.edit.Setting;
import dev.roster.server.config.edit.SettingsText;
import dev.roster.server.config.edit.SettingsText.Slot;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.promotion.Differences.Mark;
import dev.roster.server.config.promotion.Differences.Obstacle;
import dev.roster.server.config.promotion.Differences.Property;
import dev.roster.server.config.secret.SecretText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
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
    private final Map<ItemName, SettingsText> sources = new HashMap<>();
    private final Map<ItemName, SettingsText> edited = new HashMap<>();

    /** The formats of the items that are created. */
    private final Map<ItemName, DocumentFormat> formats = new HashMap<>();

    /** Copies that are made together: from some conditions in a source's item to some in a target's. */
    private record Transfer(ItemName origin, Map<String, String> from, ItemName item, Map<String, String> to) {}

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
                ? order.stream().filter(item -> !target.conditions(item, identity).isEmpty()).toList()
                : List.of(destination(from, to));
        List<Mark> covering = marks.covering(from, to);
        Obstacle obstacle = covering.isEmpty() ? obstacle(from, items) : Obstacle.ENVIRONMENT_SPECIFIC;
        return Optional.of(new Property(Objects.requireNonNullElse(from, to).name(),
                from == null ? null : source.origin(from), to == null ? null : target.origin(to), items,
                obstacle == null && guard.keeps(from, to) ? Obstacle.SECRET : obstacle, covering, obstacle == null,
                from == null || to == null || from.name().equals(to.name()) ? null : to.name()));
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
        Map<ItemName, Set<Slot>> removed = new HashMap<>();
        Map<Transfer, List<Slot>> transfers = new LinkedHashMap<>();
        for (Property property : selected) {
            String identity = Setting.identity(property.name());
            Setting from = source.settings().get(identity);
            if (from == null) {
                property.items().forEach(item -> target.conditions(item, identity).forEach(conditions -> removed
                        .computeIfAbsent(item, _ -> new HashSet<>()).add(new Slot(conditions, identity))));
            } else {
                Transfer transfer = transfer(source.origin(from).item(), property.items().getFirst(), identity);
                transfers.computeIfAbsent(transfer, _ -> new ArrayList<>()).add(new Slot(transfer.to, identity));
                from.values().stream().map(DocumentProperty::value).filter(SecretText::hasToken).forEach(copied::add);
            }
        }
        // Removals come first: a new value may take the place of a mapping.
        removed.forEach((item, slots) -> edited.put(item, space.edit(textOf(item), text -> text.without(slots))));
        transfers.forEach((transfer, slots) -> {
            Release release = sourceItem(transfer.origin);
            SettingsText from = sources.computeIfAbsent(transfer.origin,
                    _ -> new SettingsText(release.entry().format(), release.content()));
            formats.putIfAbsent(transfer.item, release.entry().format());
            edited.put(transfer.item, space.edit(textOf(transfer.item),
                    text -> text.with(from.under(transfer.from, transfer.to), slots)));
        });
        edited.forEach((item, text) -> space.put(item, formatOf(item), text.content()));
        verify(selected.stream().map(property -> Setting.identity(property.name())).collect(Collectors.toSet()));
        return copied;
    }

    /** Returns the source's items that values were copied from. */
    List<Release> copiedFrom() {
        return sources.keySet().stream().map(this::sourceItem).toList();
    }

    /** A value that has to override a profile's gets a document of the target's profile, since an expression covers others too. */
    private Transfer transfer(ItemName origin, ItemName item, String identity) {
        Map<String, String> from = source.conditions(origin, identity).getLast();
        Map<String, String> to = conditionsFor(from);
        List<Map<String, String>> present = target.conditions(item, identity);
        return new Transfer(origin, from, item,
                present.isEmpty() || present.getLast().isEmpty() || present.getLast().equals(to)
                        ? to
                        : targetProfile());
    }

    /** A value that the source has only for a profile must not reach the target's other profiles. */
    private Map<String, String> conditionsFor(Map<String, String> ofSource) {
        if (ofSource.isEmpty() || target.isActive(ofSource)
                || application.source().profiles().equals(application.target().profiles())) {
            return ofSource;
        }
        return targetProfile();
    }

    private Map<String, String> targetProfile() {
        List<String> profiles = application.targetProfiles().isEmpty()
                ? application.target().profiles()
                : application.targetProfiles();
        return Map.of(Setting.identity(ON_PROFILE), profiles.isEmpty() ? "default" : profiles.getLast());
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

    private SettingsText textOf(ItemName item) {
        return edited.computeIfAbsent(item, _ -> {
            Release release = target.releases().get(item);
            DocumentFormat format = formatOf(item);
            return new SettingsText(format,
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

    private static Set<String> identities(Resolved one, Resolved other) {
        Set<String> identities = new LinkedHashSet<>(one.settings().keySet());
        identities.addAll(other.settings().keySet());
        return identities;
    }
}
