package dev.roster.console.flags;

import dev.roster.api.flags.FeatureFlag;
import dev.roster.api.flags.FeatureFlags;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagResult;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.editor.FormEdits;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Moments;
import dev.roster.console.layout.Shell;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** One flag: its environments, its form and a trial evaluation. */
@Controller
@RequestMapping("/console/ns/{ns}/flags")
class FlagPageController {
    private final FormEdits edits;
    private final Moments moments;

    FlagPageController(FormEdits edits, Moments moments) {
        this.edits = edits;
        this.moments = moments;
    }

    @GetMapping("/new")
    ModelAndView blank(@PathVariable String ns, @RequestParam(defaultValue = "") String set,
            @RequestParam(defaultValue = "") String type, Rights rights, Api api) {
        rights.require(Permission.EDIT_ITEMS, ns, "");
        String name = set.isEmpty() ? usualSet(ns, rights) : set;
        return page(name, "", FlagForm.of(FlagForm.template(type)),
                StoredSet.ifVisible(api, rights, ns, name).orElse(null));
    }

    private static String usualSet(String ns, Rights rights) {
        return rights.identity().grants().stream().filter(some -> some.namespace().equals(ns))
                .flatMap(some -> some.grants().stream()).filter(grant -> grant.kind() == Kind.OWNER).map(Grant::name)
                .filter(Objects::nonNull).findFirst().orElse(FlagSet.SHARED);
    }

    @PostMapping("/new")
    ModelAndView create(@PathVariable String ns, @RequestParam Map<String, String> fields, Rights rights, Api api,
            RedirectAttributes redirect) {
        rights.require(Permission.EDIT_ITEMS, ns, "");
        String name = fields.getOrDefault("flagSet", "").strip();
        String key = fields.getOrDefault("key", "").strip();
        FlagForm form = FlagForm.read(FlagForm.template(fields.getOrDefault("type", "")), fields);
        StoredSet set = StoredSet.ifVisible(api, rights, ns, name).orElse(null);
        Review review = new Review(edits, fields, rights, api, redirect);
        return submit(() -> page(name, key, form, set), key, form, review, () -> {
            if (!FlagSet.isName(name) || !FlagSet.isKey(key)) {
                throw new FormException("flags.flaw.name", FlagSet.isName(name) ? key : name);
            }
            if (set == null || !rights.may(Permission.EDIT_ITEMS, ns, set.item())) {
                throw new FormException("flags.flaw.right", FlagSet.ITEM_PREFIX + name);
            }
            if (set.definitions().flags().containsKey(key)) {
                throw new FormException("flags.flaw.exists", key);
            }
            return set;
        });
    }

    @GetMapping("/{set}/{key}")
    ModelAndView show(@PathVariable String ns, @PathVariable("set") String name, @PathVariable String key,
            @ModelAttribute(name = "shell", binding = false) Shell shell, Api api) {
        StoredSet set = StoredSet.read(api, ns, name);
        return page(set, FlagForm.of(set.flag(FlagSet.fromSegment(key))), shell, api);
    }

    /** Edits the current version, so that other flags and the kill switch stay as they were published meanwhile. */
    @PostMapping("/{set}/{key}")
    ModelAndView edit(@PathVariable String ns, @PathVariable("set") String name, @PathVariable("key") String segment,
            @RequestParam Map<String, String> fields, @ModelAttribute(name = "shell", binding = false) Shell shell,
            Api api, RedirectAttributes redirect) {
        String key = FlagSet.fromSegment(segment);
        StoredSet set = StoredSet.read(api, ns, name);
        Flag flag = set.flag(key);
        FlagForm form = FlagForm.read(flag, fields);
        Review review = new Review(edits, fields, shell.rights(), api, redirect);
        if (review.isOutdated(flag.definition())) {
            boolean sameFields = fields.containsKey("percent") == (form.slider() != null)
                    && fields.containsKey("serve0") != form.custom();
            return new FormException("flags.flaw.changed", key)
                    .showOn(page(set, sameFields ? form : FlagForm.of(flag), shell, api), HttpStatus.CONFLICT);
        }
        return fields.containsKey("remove") && !review.staysOnForm()
                ? review.proceed(set, key, set.with(null, "flags", key), "Remove flag " + key, set.page(key))
                : submit(() -> page(set, form, shell, api), key, form, review, () -> set);
    }

    private ModelAndView submit(Supplier<ModelAndView> page, String key, FlagForm form, Review review,
            Supplier<StoredSet> origin) {
        String context = review.fields().getOrDefault("context", "");
        Supplier<ModelAndView> again = () -> page.get().addObject("context", context);
        if (review.staysOnForm()) {
            return again.get();
        }
        try {
            StoredSet set = origin.get();
            String text = set.with(form.definition(), "flags", key);
            Flag edited = Objects.requireNonNull(Review.validated(text).flags().get(key));
            if (review.fields().containsKey("try")) {
                FlagResult result = edited.evaluate(context(context)::get, moments::now);
                return again.get().addObject("result", result).addObject("resultValue", Values.line(result.value()));
            }
            return set.definitions().flags().containsKey(key)
                    ? review.proceed(set, key, text, "Change flag " + key, set.page(key))
                    : review.proceed(set, key, text, "Add flag " + key, Address.of(set.ns(), "flags", "new").path());
        } catch (FormException e) {
            return e.showOn(again.get(), HttpStatus.BAD_REQUEST);
        }
    }

    /** Applications send the targeting key as text, so another type would give an answer that no user gets. */
    private static Map<String, @Nullable Object> context(String text) {
        Object json = FormException.json(text);
        Map<String, @Nullable Object> context = FlagJson.fields(json);
        if (!(json instanceof Map) || !(context.getOrDefault("targetingKey", "") instanceof String)) {
            throw new FormException("flags.flaw.context");
        }
        return context;
    }

    private static ModelAndView page(StoredSet set, FlagForm form, Shell shell, Api api) {
        String key = form.flag().key();
        Rights rights = shell.rights();
        FeatureFlag flag = api.ask(ApiCall.get("/namespaces/{namespace}/flags", set.ns()).query("set", set.name())
                .query("q", key).query("limit", FlagSet.MAX_FLAGS), FeatureFlags.class).items().stream()
                .filter(one -> one.key().equals(key)).findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        List<Switch> switches = Switch.environments(set.ns(), shell).stream()
                .flatMap(ns -> ns.equals(set.ns())
                        ? Stream.of(set)
                        : StoredSet.ifVisible(api, rights, ns, set.name()).stream())
                .map(there -> Switch.of(there, key, rights)).toList();
        return page(set.name(), key, form, set).addObject("flag", flag).addObject("switches", switches)
                .addObject("own", Switch.of(set, key, rights)).addAllObjects(set.pending())
                .addObject("stamp", StoredSet.stamp(form.flag().definition()));
    }

    private static ModelAndView page(String name, String key, FlagForm form, @Nullable StoredSet set) {
        return new ModelAndView("console/flags/flag", Map.of("flagSet", name, "key", key, "form", form, "tests",
                Condition.TESTS, "types", Condition.TYPES, "flagTypes", FlagForm.TYPES, "prefix", FlagSet.ITEM_PREFIX,
                "segments", set == null ? Set.of() : set.definitions().segments().keySet(), "context",
                "{\"targetingKey\": \"42\"}"));
    }
}
