package dev.roster.console.catalog;

import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EffectiveProperty;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Download;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Slice;
import dev.roster.internal.CipherMask;
import dev.roster.internal.ReferenceSyntax;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What an application ends up with, from which line, and what only the application can decide. */
@Controller
@RequestMapping("/console/ns/{ns}/effective")
class EffectiveController {
    /** Most overridden values in a row; an item may set a property in each of hundreds of documents. */
    private static final int MAX_OVERRIDDEN = 5;

    private static final Facets<EffectiveProperty> FACETS = new Facets<>(List.of(
            new Facets.Facet<>("overriding", property -> !property.overridden().isEmpty()),
            new Facets.Facet<>("gray", property -> property.chosen().gray()),
            new Facets.Facet<>("secrets", property -> property.chosen().value().contains(CipherMask.MASK)
                    || ReferenceSyntax.isReference(property.chosen().value())),
            new Facets.Facet<>("open", property -> !property.open().isEmpty())));

    /**
     * A property in the table.
     *
     * @param open placeholders that only the application can resolve
     */
    record Row(String name, Origin chosen, List<Origin> overridden, List<String> open) {}

    @GetMapping
    String show(@PathVariable String ns, @RequestParam Map<String, String> sent,
            @RequestParam(defaultValue = "0") int offset, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        Catalog catalog = new Catalog(api, ns);
        Address here = Address.of(ns, "effective").withSent(sent, "application", "profiles", "instance", "prefix", "q",
                "show");
        model.addAttribute("here", here).addAttribute("applications", Targets.applications(catalog));
        if (!here.value("application").isEmpty()) {
            try {
                resolve(catalog, here, offset, model);
            } catch (RefusedException e) {
                if (e.status() == HttpStatus.FORBIDDEN.value()) {
                    Flash.problem(redirect, "effective.denied", here.value("application"));
                    return "redirect:" + Address.of(ns, "configs").with("q", here.value("application"));
                }
                Refusals.showAtForm(e, model, response);
            }
        }
        return "console/catalog/effective";
    }

    @GetMapping("/properties")
    void download(@PathVariable String ns, @RequestParam String application,
            @RequestParam(defaultValue = "") String profiles, @RequestParam(defaultValue = "") String instance,
            @RequestParam(defaultValue = "") String prefix, Api api, HttpServletResponse response) throws IOException {
        Target target = Target.parse(application, profiles);
        EffectiveConfig config = new Catalog(api, ns).effective(target, instance, prefix);
        Properties properties = new Properties();
        config.properties().forEach(property -> properties.setProperty(property.name(), property.chosen().value()));
        // Written to a stream, all beyond ASCII is escaped: Spring reads such files as ISO 8859-1.
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        properties.store(file, target.label() + " in " + ns + (config.complete() ? "" : ", incomplete"));
        Download.send(response, config.application() + ".properties", file.toString(StandardCharsets.ISO_8859_1));
    }

    private static void resolve(Catalog catalog, Address here, int offset, Model model) {
        List<Target> running = Targets.ofApplication(catalog, here.value("application"));
        Target target = Targets.choose(here.value("application"), here.value("profiles"), running);
        EffectiveConfig config = catalog.effective(target, here.value("instance"), here.value("prefix"));
        List<Layer> layers = Layer.of(config);
        List<EffectiveProperty> found = config.properties().stream().filter(containing(here.value("q"))).toList();
        List<EffectiveProperty> selected = FACETS.select(here.value("show"), found);
        Slice<EffectiveProperty> slice = Slice.of(selected, offset, Slice.ROWS);
        Function<PropertyOrigin, Origin> link = origin -> Origin.of(catalog.namespace(), origin, target);
        model.addAttribute("grays",
                layers.stream().flatMap(layer -> catalog.grayRelease(layer.item().name()).stream()).toList());
        model.addAttribute("config", config).addAttribute("target", target).addAttribute("targets", running);
        model.addAttribute("layers", layers).addAttribute("slice", slice);
        model.addAttribute("all", found.size()).addAttribute("counts", FACETS.count(found));
        model.addAttribute("overriding", FACETS.select("overriding", config.properties()).size());
        model.addAttribute("rows",
                slice.items().stream().map(property -> new Row(property.name(), link.apply(property.chosen()),
                        property.overridden().stream().limit(MAX_OVERRIDDEN).map(link).toList(), property.open()))
                        .toList());
    }

    /** "pool size" finds {@code maximum-pool-size} and {@code maximumPoolSize}. */
    private static Predicate<EffectiveProperty> containing(String text) {
        String inName = LineNotes.relaxed(text).replace(" ", "");
        String inValue = text.toLowerCase(Locale.ROOT);
        return property -> LineNotes.relaxed(property.name()).contains(inName)
                || property.chosen().value().toLowerCase(Locale.ROOT).contains(inValue);
    }
}
