package dev.roster.console.flags;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.flags.FeatureFlag;
import dev.roster.api.flags.FeatureFlags;
import dev.roster.api.flags.FlagStateRequest;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagDocument;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagResult;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.editor.ProposedEdits;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Moments;
import dev.roster.console.session.Rights;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** One flag: its form, a trial evaluation, and the kill switch. */
@Controller
@RequestMapping("/console/ns/{ns}/flags")
class FlagPageController {
    private static final String ITEM = "/namespaces/{namespace}/configs/{item}";
    private static final String NEW_SET = "{\n  \"flags\": {}\n}\n";

    private final MessageSource messages;
    private final Moments moments;

    FlagPageController(MessageSource messages, Moments moments) {
        this.messages = messages;
        this.moments = moments;
    }

    /** A version of a set, or version 0 of a new one. */
    private record Source(String ns, String set, long version, ConfigFormat format, String content) {

        /** @param version null for the current one */
        static Source read(Api api, String ns, String set, @Nullable Long version) {
            ApiCall call = ApiCall.get(ITEM + (version == null ? "" : "/versions/" + version), ns,
                    FlagSet.ITEM_PREFIX + set);
            return api.find(call.query("secrets", "cipher"), ConfigItem.class, "config-not-found")
                    .map(item -> new Source(ns, set, item.version(), item.format(), item.content()))
                    .orElseGet(() -> new Source(ns, set, 0, ConfigFormat.JSON, NEW_SET));
        }

        String with(@Nullable Object value, String... path) {
            return FlagDocument.read(content).with(value, path);
        }

        Flag flag(String key) {
            Flag flag = FlagSet.parse(content).flags().get(key);
            if (flag == null) {
                throw new ResponseStatusException(HttpStatus.NOT_FOUND);
            }
            return flag;
        }
    }

    @GetMapping("/new")
    ModelAndView blank(@PathVariable String ns, Rights rights) {
        rights.require(Role.EDITOR, ns, Kind.ITEMS, "");
        return page(FlagSet.SHARED, "", FlagForm.blank());
    }

    @PostMapping("/new")
    ModelAndView create(@PathVariable String ns, @RequestParam Map<String, String> fields, Rights rights, Api api) {
        rights.require(Role.EDITOR, ns, Kind.ITEMS, "");
        String set = fields.getOrDefault("flagSet", "").strip();
        String key = fields.getOrDefault("key", "").strip();
        return submit(page(set, key, FlagForm.read(fields)), key, fields, api, () -> {
            if (!FlagSet.isName(set) || !FlagSet.isKey(key)) {
                throw new FormException("flags.flaw.name", FlagSet.isName(set) ? key : set);
            }
            if (!rights.may(Role.EDITOR, ns, Kind.ITEMS, FlagSet.ITEM_PREFIX + set)) {
                throw new FormException("flags.flaw.right", FlagSet.ITEM_PREFIX + set);
            }
            Source source = Source.read(api, ns, set, null);
            FlagSet existing = FlagSet.parse(source.content);
            if (!existing.readable()) {
                throw new FormException("flags.invalid", set);
            }
            if (existing.flags().containsKey(key)) {
                throw new FormException("flags.flaw.exists", key);
            }
            return source;
        });
    }

    @GetMapping("/{set}/{key}")
    ModelAndView show(@PathVariable String ns, @PathVariable String set, @PathVariable("key") String segment, Api api) {
        String key = FlagSet.fromSegment(segment);
        Source source = Source.read(api, ns, set, null);
        return page(source, key, FlagForm.of(source.flag(key)), api);
    }

    /** Edits the version that the form showed, so that the editor notices and merges what was published since. */
    @PostMapping("/{set}/{key}")
    ModelAndView edit(@PathVariable String ns, @PathVariable String set, @PathVariable("key") String segment,
            @RequestParam long base, @RequestParam Map<String, String> fields, Rights rights, Api api) {
        if (!fields.containsKey("try")) {
            rights.require(Role.EDITOR, ns, Kind.ITEMS, FlagSet.ITEM_PREFIX + set);
        }
        String key = FlagSet.fromSegment(segment);
        Source source = Source.read(api, ns, set, base);
        return fields.containsKey("remove")
                ? review(source, source.with(null, "flags", source.flag(key).key()),
                        "Remove flag " + key, api)
                : submit(page(source, key, FlagForm.read(fields), api), key, fields, api, () -> source);
    }

    /** Where review is required, continues in the editor, which also offers admins an emergency publication. */
    @PostMapping("/{set}/{key}/state")
    ModelAndView setState(@PathVariable String ns, @PathVariable String set, @PathVariable("key") String segment,
            @RequestParam boolean enabled, Api api, RedirectAttributes redirect) {
        String key = FlagSet.fromSegment(segment);
        try {
            api.tell(ApiCall.put("/namespaces/{namespace}/flag-sets/{set}/flags/{flag}/state", ns, set, segment)
                    .body(new FlagStateRequest(enabled, null)));
        } catch (RefusedException e) {
            if (!e.is("review-required")) {
                throw e;
            }
            Source source = Source.read(api, ns, set, null);
            String state = enabled ? "ENABLED" : "DISABLED";
            return review(source, source.with(state, "flags", source.flag(key).key(), "state"),
                    (enabled ? "Enable flag " : "Disable flag ") + key, api);
        }
        if (enabled && api.list(ApiCall.get(ITEM + "/gray-releases", ns, FlagSet.ITEM_PREFIX + set), GrayRelease.class)
                .items().stream().anyMatch(one -> one.status() == GrayRelease.Status.RUNNING)) {
            Flash.done(redirect, "changes.staged");
            return new ModelAndView("redirect:/console/ns/{ns}/changes");
        }
        Flash.done(redirect, enabled ? "flags.enabled.done" : "flags.disabled.done", key);
        return new ModelAndView("redirect:/console/ns/{ns}/flags/{set}/{key}");
    }

    private ModelAndView submit(ModelAndView page, String key, Map<String, String> fields, Api api,
            Supplier<Source> origin) {
        String context = fields.getOrDefault("context", "{}");
        page.addObject("context", context);
        if (fields.containsKey("more")) {
            return page;
        }
        try {
            Source source = origin.get();
            Flag old = FlagSet.parse(source.content).flags().get(key);
            Object definition = FlagForm.read(fields).applyTo(FlagJson.fields(old == null ? null : old.definition()));
            String content = source.with(definition, "flags", key);
            FlagSet edited = FlagSet.parse(content);
            if (!edited.problems().isEmpty()) {
                throw new FormException("flags.flaw.invalid", edited.problems().getFirst());
            }
            if (!fields.containsKey("try")) {
                return review(source, content, (old == null ? "Add flag " : "Change flag ") + key, api);
            }
            FlagResult result = Objects.requireNonNull(edited.flags().get(key))
                    .evaluate(FlagJson.fields(FormException.json(context))::get, moments::now);
            return page.addObject("result", result).addObject("resultValue", FlagJson.compact(result.value()));
        } catch (FormException e) {
            page.setStatus(HttpStatus.BAD_REQUEST);
            return page.addObject("flaw", e);
        }
    }

    private ModelAndView review(Source source, String content, String comment, Api api) {
        return ProposedEdits.review(api, source.ns, FlagSet.ITEM_PREFIX + source.set, source.version, source.format,
                content, comment,
                messages);
    }

    private static ModelAndView page(Source source, String key, FlagForm form, Api api) {
        boolean tooLarge = source.flag(key).variants().size() > FlagForm.MAX_ROWS;
        FeatureFlag flag = api.ask(ApiCall.get("/namespaces/{namespace}/flags", source.ns).query("set", source.set)
                .query("q", key).query("limit", FlagSet.MAX_FLAGS), FeatureFlags.class).items().stream()
                .filter(one -> one.key().equals(key)).findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        return page(source.set, key, form).addObject("flag", flag).addObject("base", source.version)
                .addObject("tooLarge", tooLarge);
    }

    private static ModelAndView page(String set, String key, FlagForm form) {
        return new ModelAndView("console/flags/flag", Map.of("flagSet", set, "key", key, "form", form, "tests",
                Condition.TESTS, "prefix", FlagSet.ITEM_PREFIX, "context", "{\"targetingKey\": \"42\"}"));
    }
}
