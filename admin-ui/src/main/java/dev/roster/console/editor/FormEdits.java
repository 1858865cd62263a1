package dev.roster.console.editor;

import dev.roster.api.config.ConfigFormat;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Gives a form the editor's checks and ways to publish, on a review page of its own. That page includes the fragment
 * {@code next}, and sends {@code compared} back with the form's fields, from which the text is made again.
 */
@Component
public final class FormEdits {
    private static final String COMPARED = "compared";
    private static final Set<String> OWN_FIELDS = Set.of("_csrf", COMPARED, "way", "into", "at", "comment", "emergency",
            "urgent", "accept");

    private final EditorController editor;
    private final MessageSource messages;

    FormEdits(EditorController editor, MessageSource messages) {
        this.editor = editor;
        this.messages = messages;
    }

    /**
     * The text that a form has made.
     *
     * @param base the version that it was made from; 0 for a new item
     * @param comment proposed for the history
     */
    public record Edit(String namespace, String item, long base, ConfigFormat format, String text, String comment) {}

    /**
     * The pages of a form.
     *
     * @param review the name of a view
     * @param published the address to go to after a publication
     * @param pending the same for a change that waits or rolls out
     */
    public record Pages(String review, String published, String pending) {}

    /** Shows the review page, or takes the step that was chosen on it. */
    public ModelAndView proceed(Edit edit, Pages pages, Map<String, String> fields, Rights rights, Api api,
            RedirectAttributes redirect) {
        EditForm form = new EditForm(edit.item, edit.base, edit.format, edit.text);
        NextStep step = step(fields, edit.comment);
        String compared = fields.get(COMPARED);
        ModelAndView page = compared == null
                ? new EditorPage(new Item(api, edit.namespace, edit.item), form, step, messages).checked(false)
                : editor.submit(edit.namespace, form, step, compared, fields.containsKey("urgent"),
                        fields.getOrDefault("accept", ""), "", form.name(), false, rights, api,
                        redirect);
        String view = Objects.requireNonNull(page.getViewName());
        if (view.equals("console/editor/editor")) {
            Map<String, String> carried = new LinkedHashMap<>(fields);
            carried.keySet().removeAll(OWN_FIELDS);
            page.addObject("carried", carried).setViewName(pages.review);
        }
        if (view.startsWith("redirect:")) {
            redirect.asMap().clear();
            page.setViewName("redirect:" + (view.endsWith("/configs/{item}") ? pages.published : pages.pending));
        }
        return page;
    }

    private static NextStep step(Map<String, String> fields, String comment) {
        String into = fields.getOrDefault("into", "");
        return new NextStep(
                Stream.of(Way.values()).filter(way -> way.name().equals(fields.get("way"))).findFirst().orElse(null),
                0L, "", into.matches("\\d{1,18}") ? Long.parseLong(into) : 0, fields.getOrDefault("at", ""),
                fields.getOrDefault("comment", comment), fields.getOrDefault("emergency", ""));
    }
}
