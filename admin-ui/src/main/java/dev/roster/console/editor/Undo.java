package dev.roster.console.editor;

import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigChangeRequest.Action;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.PublishedConfig;
import dev.roster.api.config.RollbackRequest;
import dev.roster.api.deletion.Deletion;
import dev.roster.client.ApiCall;
import dev.roster.console.diff.DiffView;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * A rollback, deletion or undeletion, as it would be now.
 *
 * @param base the current version; for an undeletion the one that records the deletion
 * @param to the version whose document comes back, null for a deletion
 */
record Undo(Item item, Action action, Situation situation, long base, @Nullable Long to) {
    /** Between a deletion and what it deleted lie only gray releases that were given up. */
    private static final int MAX_VERSIONS = 100;

    static Undo of(Item item, String path, @Nullable Long to, long set) {
        Action action = path.equals("rollback") ? Action.ROLL_BACK : Action.valueOf(path.toUpperCase(Locale.ROOT));
        if (action == Action.ROLL_BACK && to == null) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST);
        }
        Situation situation = Situation.of(item, set);
        if (action != Action.UNDELETE || situation.current() != null) {
            return new Undo(item, action, situation, situation.version(), action == Action.ROLL_BACK ? to : null);
        }
        List<ConfigVersion> history = item.api()
                .list(item.get("/versions").query("limit", MAX_VERSIONS), ConfigVersion.class).items();
        Long last = history.stream()
                .filter(each -> each.action() != ConfigVersion.Action.DELETED
                        && each.action() != ConfigVersion.Action.STAGED)
                .map(ConfigVersion::version).findFirst().orElse(null);
        return new Undo(item, action, situation, history.isEmpty() ? 0 : history.getFirst().version(), last);
    }

    boolean possible() {
        return action == Action.UNDELETE ? to != null : situation.current() != null;
    }

    ConfigChangeRequest change(NextStep step) {
        return new ConfigChangeRequest(item.name(), action, base, null, null, action == Action.ROLL_BACK ? to : null,
                step.commentOrNull());
    }

    Impact impact() {
        return impact(to == null ? null : item.getVersion(to));
    }

    private Impact impact(@Nullable ConfigItem target) {
        return target == null ? Impact.NONE : Impact.of(item, target.format(), target.content());
    }

    ModelAndView preview(boolean split, RedirectAttributes redirect) {
        return possible() ? page(NextStep.first(situation), split) : elsewhere(redirect);
    }

    /** The page once more, with what was typed. It names the draft that it would replace by now. */
    ModelAndView again(NextStep step, EditFlaw flaw, RedirectAttributes redirect) {
        if (!possible()) {
            return elsewhere(redirect);
        }
        ModelAndView page = page(step.set() == 0 ? step : step.forDraft(situation.setId(), situation.draftSavedAt()),
                false);
        page.setStatus(HttpStatusCode.valueOf(flaw.status()));
        return page.addObject("flaw", flaw);
    }

    private ModelAndView page(NextStep step, boolean split) {
        ConfigItem target = to == null ? null : item.getVersion(to);
        Optional<PublishedConfig> result = rolledBack();
        return new ModelAndView("console/editor/undo")
                .addObject("revived", result.map(PublishedConfig::warning).orElse(null))
                .addObject("kept", result.map(PublishedConfig::kept).orElse(List.of())).addObject("undo", this)
                .addObject("name", item.name())
                .addObject("situation", situation).addObject("step", step).addObject("ready", true)
                .addObject("offers", situation.offers(step.way(), action))
                .addObject("impact", impact(target))
                .addObject("deletion", action == Action.DELETE ? deletion() : null)
                .addObject("shown", target == null ? situation.current() : target)
                .addObject("diff",
                        DiffView.between(situation.content(),
                                result.map(PublishedConfig::content).orElse(target == null ? "" : target.content()),
                                split));
    }

    private Deletion deletion() {
        return item.api().ask(
                ApiCall.delete(Item.PATH, item.namespace(), item.name()).query("preview", true).readOnly(),
                Deletion.class);
    }

    /** Returns what a rollback would publish. If the server rejects it, it says why when the form is sent. */
    private Optional<PublishedConfig> rolledBack() {
        try {
            return Optional.ofNullable(to).filter(_ -> action == Action.ROLL_BACK).map(version -> item.api()
                    .ask(item.post("/rollback").replacing(base)
                            .body(new RollbackRequest(version, null, null, null, null, true)), PublishedConfig.class));
        } catch (RefusedException e) {
            return Optional.empty();
        }
    }

    /** A deleted item cannot be rolled back, but the editor publishes any of its versions anew. */
    private ModelAndView elsewhere(RedirectAttributes redirect) {
        if (action == Action.ROLL_BACK) {
            Flash.problem(redirect, "undo.deleted", item.name());
            return item.redirect("/editor?item={item}&version=" + to, redirect);
        }
        Flash.problem(redirect, action == Action.DELETE ? "undo.nothing.DELETE" : "undo.nothing.UNDELETE", item.name());
        return item.redirect("/configs/{item}", redirect);
    }
}
