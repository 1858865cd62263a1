package dev.roster.console.catalog;

import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.ConfigDifference;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Shell;
import dev.roster.console.layout.Slice;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** In what the configuration of an application differs between two namespaces, or two sets of profiles. */
@Controller
@RequestMapping("/console/ns/{ns}/compare")
class ComparisonController {
    /** How many of the likeliest namespaces are offered as links, and asked whether they have the application. */
    private static final int MAX_NEAR = 8;

    private static final Facets<ConfigDifference> FACETS = new Facets<>(List.of(
            new Facets.Facet<>("values", one -> one.from() != null && one.to() != null),
            new Facets.Facet<>("left", one -> one.to() == null),
            new Facets.Facet<>("right", one -> one.from() == null)));

    /** One side of the comparison. */
    record Side(String namespace, Target target) {
        /** Such as {@code staging (eu)}. */
        public String label() {
            return target.profiles().isEmpty()
                    ? namespace
                    : namespace + " (" + String.join(", ", target.profiles()) + ")";
        }

        private Origin link(PropertyOrigin origin) {
            return Origin.of(namespace, origin, target);
        }
    }

    @GetMapping
    String show(@PathVariable String ns, @RequestParam(defaultValue = "") String application,
            @RequestParam(defaultValue = "") String profiles, @RequestParam(defaultValue = "") String to,
            @RequestParam(defaultValue = "") String toProfiles, @RequestParam(defaultValue = "") String show,
            @RequestParam(defaultValue = "0") int offset, @ModelAttribute(name = "shell", binding = false) Shell shell,
            Api api, Model model, HttpServletResponse response) {
        Catalog catalog = new Catalog(api, ns);
        model.addAttribute("applications", Targets.applications(catalog));
        List<String> others = Environments.nearest(ns, shell.namespaces()).stream()
                .filter(other -> shell.rights().maySome(Role.READER, other, Kind.ITEMS)).toList();
        List<String> near = others.stream().limit(MAX_NEAR).toList();
        String other = to.isBlank() ? likeliest(api, application.strip(), near).orElse(ns) : to.strip();
        Address here = Address.of(ns, "compare").with("application", application.strip())
                .with("profiles", profiles.strip())
                .with("to", other).with("toProfiles", toProfiles.strip()).with("show", show);
        model.addAttribute("here", here).addAttribute("near", near);
        model.addAttribute("namespaces", Stream.concat(others.stream(), Stream.of(ns, other)).distinct().toList());
        if (!application.isBlank()) {
            try {
                compare(catalog, here, offset, model);
            } catch (RefusedException e) {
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

    private static void compare(Catalog catalog, Address here, int offset, Model model) {
        String application = here.value("application");
        Side left = new Side(catalog.namespace(),
                Targets.choose(application, here.value("profiles"), Targets.ofApplication(catalog, application)));
        List<Target> there = Targets.ofApplication(new Catalog(catalog.api(), here.value("to")), application);
        // Like with like, unless the clients there all run with other profiles.
        Side right = new Side(here.value("to"), Targets.choose(application, here.value("toProfiles"),
                there.isEmpty() || there.contains(left.target()) ? List.of(left.target()) : there));
        ConfigComparison comparison = catalog.compare(left.target(), right.namespace(), right.target());
        List<ConfigDifference> selected = FACETS.select(here.value("show"), comparison.differences());
        Slice<ConfigDifference> slice = Slice.of(selected, offset, Slice.ROWS);
        model.addAttribute("comparison", comparison).addAttribute("left", left).addAttribute("right", right);
        model.addAttribute("counts", FACETS.count(comparison.differences())).addAttribute("slice", slice);
        model.addAttribute("rows", Difference.of(slice.items(), left::link, right::link));
        model.addAttribute("swapped", right.target().on(Address.of(right.namespace(), "compare"))
                .with("to", left.namespace()).with("toProfiles", left.target().profilesParameter()));
    }
}
