package dev.roster.console.catalog;

import dev.roster.api.config.PromotableItem;
import dev.roster.api.config.PromotableProperty;
import dev.roster.api.config.PromotionComparison;
import dev.roster.api.config.PromotionObstacle;
import dev.roster.api.config.PropertyMark;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.api.security.Permission;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Shell;
import dev.roster.console.layout.Slice;
import dev.roster.console.session.Rights;
import dev.roster.internal.CipherMask;
import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;

/** Fills the page that compares two environments. */
final class ComparisonPage {
    /** How many of the likeliest namespaces are offered as links, and asked whether they have the application. */
    private static final int MAX_NEAR = 8;
    private static final String SPECIFIC = "specific";

    private static final Facets<PromotableProperty> FACETS = new Facets<>(List.of(
            new Facets.Facet<>("", one -> one.marks().isEmpty()),
            new Facets.Facet<>("values", one -> one.marks().isEmpty() && one.from() != null && one.to() != null),
            new Facets.Facet<>("left", one -> one.marks().isEmpty() && one.to() == null),
            new Facets.Facet<>("right", one -> one.marks().isEmpty() && one.from() == null),
            new Facets.Facet<>(SPECIFIC, one -> !one.marks().isEmpty())));

    private ComparisonPage() {}

    /**
     * A property that differs.
     *
     * @param canMark whether the user can add a mark, or remove all that it has
     */
    record Row(PromotableProperty property, @Nullable Origin left, @Nullable Origin right, boolean canMark) {
        public @Nullable String secretNote() {
            return ComparisonPage.secretNote(property.to() == null ? null : property.to().value(),
                    property.from() == null ? null : property.from().value()).orElse(null);
        }

        /** Returns whether promoting it changes an item that other applications load too. */
        public boolean isShared(String application) {
            return property.items().stream().anyMatch(item -> !item.equals(application)
                    && !item.startsWith(application + "-"));
        }

        /** Returns the item that gets the value, if it is not the one that has it in the target now. */
        public @Nullable String destination() {
            PropertyOrigin from = property.from();
            return from == null
                    || property.items().equals(List.of(Objects.requireNonNullElse(property.to(), from).item()))
                            ? null
                            : property.items().getFirst();
        }
    }

    /** Returns the key of the message that says what a copy does to a secret; empty if neither value is one. */
    static Optional<String> secretNote(@Nullable String before, @Nullable String after) {
        if (before != null && before.contains(CipherMask.MASK)) {
            return Optional.of(after == null ? "promote.secret.removed" : "promote.secret.replaced");
        }
        return Optional.ofNullable(after).filter(value -> value.contains(CipherMask.MASK)).map(_ -> "promote.secret");
    }

    /** Returns the differences that a filter shows. */
    static List<PromotableProperty> shown(PromotionComparison comparison, String show) {
        return FACETS.select(FACETS.count(List.of()).containsKey(show) ? show : "", comparison.properties());
    }

    /** Returns the marks that make a property environment-specific: one in each item that sets it. */
    static List<PropertyMark> newMarks(Sides sides, PromotableProperty property, Rights rights) {
        List<PropertyMark> marks = new ArrayList<>();
        if (property.to() != null) {
            marks.add(new PropertyMark(sides.right().namespace(), property.to().item(), property.name()));
        }
        if (property.from() != null) {
            marks.add(new PropertyMark(sides.left().namespace(), property.from().item(), property.name()));
        }
        marks.removeIf(mark -> !mayChange(mark, rights));
        if (marks.isEmpty()) {
            property.items().stream().map(item -> new PropertyMark(sides.right().namespace(), item, property.name()))
                    .filter(mark -> mayChange(mark, rights)).forEach(marks::add);
        }
        return marks.stream().distinct().toList();
    }

    private static boolean mayChange(PropertyMark mark, Rights rights) {
        return rights.may(Permission.EDIT_ITEMS, mark.namespace(), mark.item());
    }

    /** Adds everything to the model, and returns the name of the view. */
    static String show(String ns, PromotionForm form, Shell shell, Api api, Model model,
            HttpServletResponse response) {
        model.addAttribute("applications", Targets.applications(new Catalog(api, ns)));
        List<String> others = shell.environments().nearest(ns).stream()
                .filter(other -> shell.rights().maySome(Permission.READ_ITEMS, other)).toList();
        List<String> near = others.stream().limit(MAX_NEAR).toList();
        String application = form.here().value("application");
        String to = form.here().value("to");
        String other = to.isEmpty() ? likeliest(api, application, near).orElse(ns) : to;
        Address here = form.here().with("to", other).with("offset", null);
        model.addAttribute("here", here).addAttribute("near", near).addAttribute("form", form);
        model.addAttribute("namespaces", Stream.concat(others.stream(), Stream.of(ns, other)).distinct().toList());
        if (!application.isEmpty() || !other.equals(ns)) {
            try {
                Sides sides = Sides.of(api, ns, here);
                add(sides, sides.compare(api), form, shell.rights(), model);
                model.addAttribute("flagSets", ComparedFlags.of(sides, api));
            } catch (RefusedException e) {
                if (e.status() == HttpStatus.FORBIDDEN.value() && !application.isEmpty() && !other.equals(ns)) {
                    model.addAttribute("denied", application);
                    return show(ns, new PromotionForm(here.with("application", null), List.of(), List.of()), shell, api,
                            model, response);
                }
                Refusals.showAtForm(e, model, response);
            }
        }
        return "console/catalog/compare";
    }

    private static Optional<String> likeliest(Api api, String application, List<String> near) {
        return near.stream().filter(other -> application.isEmpty() || new Catalog(api, other).has(application))
                .findFirst()
                .or(() -> near.stream().findFirst());
    }

    private static void add(Sides sides, PromotionComparison comparison, PromotionForm form, Rights rights,
            Model model) {
        String show = form.here().value("show");
        List<PromotableProperty> shown = shown(comparison, show);
        Slice<PromotableProperty> properties = Slice.of(shown, form.offset(), Slice.ROWS);
        List<PromotableItem> differing = comparison.items().stream()
                .filter(item -> (item.obstacle() == PromotionObstacle.ENVIRONMENT_SPECIFIC) == show.equals(SPECIFIC)
                        || !sides.hasApplication())
                .toList();
        Slice<PromotableItem> items = Slice.of(differing, sides.hasApplication() ? 0 : form.offset(), Slice.ROWS);
        Map<String, Long> counts = FACETS.count(comparison.properties());
        long promotable = shown.stream().filter(one -> one.obstacle() == null).count();
        model.addAttribute("sides", sides).addAttribute("comparison", comparison).addAttribute("counts", counts);
        model.addAttribute("slice", sides.hasApplication() ? properties : items).addAttribute("items", items.items());
        model.addAttribute("rows", properties.items().stream().map(one -> row(sides, one, rights)).toList());
        model.addAttribute("edits", rights.maySome(Permission.EDIT_ITEMS, sides.right().namespace()));
        model.addAttribute("withSecrets", shown.stream().anyMatch(one -> one.obstacle() == PromotionObstacle.SECRET));
        model.addAttribute("promotable", promotable).addAttribute("selectable",
                shown.stream().anyMatch(one -> Boolean.TRUE.equals(one.selectable()))
                        || items.items().stream().anyMatch(item -> item.obstacle() == null));
    }

    private static Row row(Sides sides, PromotableProperty property, Rights rights) {
        return new Row(property, sides.left().link(property.from()), sides.right().link(property.to()),
                property.marks().isEmpty()
                        ? !newMarks(sides, property, rights).isEmpty()
                        : property.marks().stream().allMatch(mark -> mayChange(mark, rights)));
    }
}
