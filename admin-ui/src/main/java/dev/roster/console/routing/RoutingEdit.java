package dev.roster.console.routing;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.security.Permission;
import dev.roster.console.editor.FormTarget;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Flash;
import dev.roster.console.services.Services;
import dev.roster.console.session.Rights;
import dev.roster.internal.routing.RoutingDocument;
import dev.roster.routing.InstanceLabels;
import dev.roster.routing.InvalidRulesException;
import dev.roster.routing.KnownVersions;
import dev.roster.routing.RoutingRules;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What the forms for a rule and for a canary share, for one request. */
final class RoutingEdit {
    private static final int MAX_VERSIONS = 20;
    /** The part of an error's path that a form has a field for. */
    private static final Pattern FIELD = Pattern.compile("(?:rules\\[\\d+]|canary)\\.(?:when\\.)?([a-z-]+)");

    private final String ns;
    private final String service;
    private final Api api;
    private final FormTarget target;
    private final RedirectAttributes redirect;

    /** A version that instances have registered. */
    record Version(String name, long instances, boolean promoted, boolean rolledBack) {}

    RoutingEdit(String ns, String service, FormTarget.Factory targets, Rights rights, Api api,
            RedirectAttributes redirect) {
        rights.require(Permission.EDIT_ITEMS, ns, RoutingRules.itemName(service));
        this.ns = ns;
        this.service = service;
        this.api = api;
        this.target = targets.open(api, ns, RoutingRules.itemName(service));
        this.redirect = redirect;
    }

    /** Null if the item is invalid. */
    @Nullable
    RoutingDocument document() {
        return RoutingDocument.of(target.format(), target.content()).orElse(null);
    }

    /** The version with the latest registration comes first. */
    List<Version> versions() {
        ServiceInstances found = Services.find(ns, service, api).orElse(null);
        if (found == null) {
            return List.of();
        }
        KnownVersions known = KnownVersions.of(found);
        Map<String, Long> counts = found.instances().stream()
                .sorted(Comparator.comparing(Instance::registeredAt).reversed())
                .map(one -> InstanceLabels.of(one).versionOrEmpty()).filter(version -> !version.isEmpty())
                .collect(Collectors.groupingBy(version -> version, LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet().stream().limit(MAX_VERSIONS).map(one -> new Version(one.getKey(), one.getValue(),
                known.stable().contains(one.getKey()), known.rejected().contains(one.getKey()))).toList();
    }

    ModelAndView page(String view, Fields fields) {
        return target.page(view).addObject("service", service).addObject("typed", fields).addObject("back",
                traffic().toString());
    }

    boolean isOutdated(Fields sent) {
        return !sent.get("base").equals(Long.toString(target.version()));
    }

    /** Returns to the Traffic tab with a message. */
    ModelAndView leave(String key) {
        Flash.problem(redirect, key);
        return new ModelAndView("redirect:" + traffic());
    }

    /** @param summary the key of the default comment, which takes the service and {@code subject} */
    ModelAndView save(ModelAndView page, Fields sent, Supplier<Optional<String>> change, String summary,
            String subject) {
        if (isOutdated(sent)) {
            return rejected(page, HttpStatus.CONFLICT, "outdated");
        }
        try {
            String text = change.get().orElse(null);
            if (text == null || text.equals(target.content())) {
                return rejected(page, HttpStatus.CONFLICT, text == null ? "layout" : "same");
            }
            return target.submit(text, sent.values(),
                    new DefaultMessageSourceResolvable(new String[]{summary}, new Object[]{service, subject}), page,
                    traffic(), redirect);
        } catch (InvalidRulesException e) {
            Matcher field = FIELD.matcher(e.path());
            return field.lookingAt()
                    ? rejected(page, HttpStatus.BAD_REQUEST, field.group(1)).addObject("detail",
                            e.problem().substring(field.start(1)))
                    : rejected(page, HttpStatus.BAD_REQUEST, e.path());
        }
    }

    private static ModelAndView rejected(ModelAndView page, HttpStatus status, String invalid) {
        page.setStatus(status);
        return page.addObject("invalid", invalid);
    }

    private Address traffic() {
        return Address.of(ns, "services", service, "routing");
    }
}
