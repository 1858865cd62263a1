package dev.roster.console.flags;

import dev.roster.client.flags.FlagSet;
import dev.roster.console.editor.FormEdits;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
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

/** A segment: conditions with a name, which the flags of a set share. No flag's key begins with an underscore. */
@Controller
@RequestMapping("/console/ns/{ns}/flags/{set}/_segment")
class SegmentController {
    private final FormEdits edits;
    private final FlagSentences sentences;

    SegmentController(FormEdits edits, FlagSentences sentences) {
        this.edits = edits;
        this.sentences = sentences;
    }

    /** @param segment empty for a new one */
    @GetMapping
    ModelAndView show(@PathVariable String ns, @PathVariable("set") String name,
            @RequestParam(defaultValue = "") String segment, Api api) {
        StoredSet set = StoredSet.read(api, ns, name);
        return page(set, segment, Group.of(logic(set, segment), "").orElse(Group.EMPTY));
    }

    @PostMapping
    ModelAndView edit(@PathVariable String ns, @PathVariable("set") String name,
            @RequestParam(defaultValue = "") String segment, @RequestParam Map<String, String> fields, Rights rights,
            Api api, RedirectAttributes redirect) {
        StoredSet set = StoredSet.read(api, ns, name);
        Review review = new Review(edits, fields, rights, api, redirect);
        Group group = Group.read(fields, 0);
        String key = segment.isEmpty() ? fields.getOrDefault("key", "").strip() : segment;
        ModelAndView page = page(set, segment, group).addObject("key", key);
        if (review.isOutdated(logic(set, segment))) {
            return new FormException("flags.flaw.changed", key).showOn(page, HttpStatus.CONFLICT);
        }
        if (review.staysOnForm()) {
            return page;
        }
        try {
            if (segment.isEmpty()) {
                checkNew(set, key);
            }
            boolean removes = fields.containsKey("remove") && !segment.isEmpty();
            String text = removes ? without(set, key) : with(set, key, group);
            Review.validated(text);
            String verb = segment.isEmpty() ? "Add" : "Change";
            return review.proceed(set, "", text, (removes ? "Remove" : verb) + " segment " + key, set.page("_segment"));
        } catch (FormException e) {
            return e.showOn(page, HttpStatus.BAD_REQUEST);
        }
    }

    private static void checkNew(StoredSet set, String key) {
        if (!FlagSet.isName(key)) {
            throw new FormException("flags.flaw.name", key);
        }
        if (set.definitions().segments().containsKey(key)) {
            throw new FormException("flags.flaw.segment-exists", key);
        }
    }

    private static String with(StoredSet set, String key, Group group) {
        if (group.conditions().isEmpty()) {
            throw new FormException("flags.flaw.segment-empty", key);
        }
        return set.with(group.toLogic(), Definitions.SEGMENTS, key);
    }

    private static String without(StoredSet set, String key) {
        List<String> users = set.definitions().usersOf(key);
        if (!users.isEmpty()) {
            throw new FormException("flags.flaw.segment-used", key, users.getFirst());
        }
        return set.with(null, Definitions.SEGMENTS, key);
    }

    private static @Nullable Object logic(StoredSet set, String segment) {
        if (!segment.isEmpty() && !set.definitions().segments().containsKey(segment)) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }
        return segment.isEmpty() ? null : set.definitions().segments().get(segment);
    }

    private ModelAndView page(StoredSet set, String segment, Group group) {
        Object logic = logic(set, segment);
        return new ModelAndView("console/flags/segment", Map.of("flagSet", set.name(), "item", set.item(), "segment",
                segment, "group", group, "tests", Condition.TESTS, "types", Condition.TYPES, "stamp",
                StoredSet.stamp(logic), "custom", logic != null && Group.of(logic, "").isEmpty(), "users",
                set.definitions().usersOf(segment), "sentence", sentences.ofSegment(logic)));
    }
}
