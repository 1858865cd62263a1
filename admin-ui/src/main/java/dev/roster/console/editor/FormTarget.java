package dev.roster.console.editor;

import dev.roster.api.config.ConfigChangeRequest.Action;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Flash;
import java.util.Map;
import org.springframework.context.MessageSource;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * An item that a form of another page changes without showing its text: at once, or by review where that is required.
 * Valid for one request.
 */
public final class FormTarget {
    private final Factory factory;
    private final Item item;
    private final Situation situation;

    /** Opens items. */
    @Component
    public static final class Factory {
        private final Submissions submissions;
        private final MessageSource messages;

        Factory(Submissions submissions, MessageSource messages) {
            this.submissions = submissions;
            this.messages = messages;
        }

        /** Reads an item, which need not exist. */
        public FormTarget open(Api api, String namespace, String item) {
            return new FormTarget(this, new Item(api, namespace, item));
        }
    }

    private FormTarget(Factory factory, Item item) {
        this.factory = factory;
        this.item = item;
        this.situation = Situation.of(item, 0);
    }

    /** Returns the current version, 0 if there is none. */
    public long version() {
        return situation.version();
    }

    public ConfigFormat format() {
        ConfigItem current = situation.current();
        return current == null ? ConfigFormat.YAML : current.format();
    }

    public String content() {
        return situation.content();
    }

    /** Returns a page that can use the fragments {@code bands}, {@code refused} and {@code form-end}. */
    public ModelAndView page(String view) {
        return new ModelAndView(view).addObject("situation", situation).addObject("name", item.name())
                .addObject("way", situation.usual().name());
    }

    /**
     * Handles a button of {@code form-end}. The check's warnings are shown once before anything is saved.
     *
     * @param sent the fields of the form
     * @param summary the comment, unless the user has written one
     * @param page is shown again if nothing is saved
     * @param published the address to show after publishing
     */
    public ModelAndView submit(String text, Map<String, String> sent, MessageSourceResolvable summary,
            ModelAndView page, Address published, RedirectAttributes redirect) {
        EditForm form = new EditForm(item.name(), version(), format(), text);
        String comment = sent.getOrDefault("comment", "");
        Way way = situation.usual();
        NextStep step = new NextStep(way, 0L, "", 0L, "",
                comment.isBlank() ? factory.messages.getMessage(summary, LocaleContextHolder.getLocale()) : comment,
                "");
        if (sent.containsKey("editor")) {
            return new EditorPage(item, form, step, factory.messages).checked(false);
        }
        if (!way.name().equals(sent.get("way")) || !situation.isOpen(way, Action.PUBLISH)) {
            return StepsController.refused(page, EditFlaw.outdated("editor.flaw.way"));
        }
        try {
            ConfigCheck check = item.check(format(), text);
            String fingerprint = form.fingerprint(situation);
            // The buttons of a form that is shown again would save instead of remove.
            if (!check.hints().isEmpty() && !sent.containsKey("remove") && !fingerprint.equals(sent.get("warned"))) {
                return page.addObject("hints", check.hints()).addObject("warned", fingerprint);
            }
            ModelAndView next = factory.submissions.submit(item, situation, form.change(situation, step), step, false,
                    redirect);
            if (way == Way.PUBLISH) {
                Flash.done(redirect, "way.form.done", step.comment());
                redirect.asMap().clear();
                next.setViewName("redirect:" + published);
            }
            return next;
        } catch (GatewayException e) {
            EditFlaw flaw = EditFlaw.of(e);
            return StepsController.refused(page,
                    new EditFlaw(flaw.status(), "", flaw.key(), flaw.problem(), null, null));
        }
    }
}
