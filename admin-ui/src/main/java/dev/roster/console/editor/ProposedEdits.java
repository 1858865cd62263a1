package dev.roster.console.editor;

import dev.roster.api.config.ConfigFormat;
import dev.roster.console.gateway.Api;
import org.springframework.context.MessageSource;
import org.springframework.web.servlet.ModelAndView;

/** Lets a form of another page end in the editor, which compares its text and offers every way to publish it. */
public final class ProposedEdits {

    private ProposedEdits() {}

    /**
     * Returns the editor with a text. Nothing is published.
     *
     * @param base the version that the text was made from; 0 for a new item
     */
    public static ModelAndView review(Api api, String namespace, String item, long base, ConfigFormat format,
            String text, String comment, MessageSource messages) {
        return new EditorPage(new Item(api, namespace, item), new EditForm(item, base, format, text),
                new NextStep(null, 0L, "", 0L, "", comment, ""), messages).checked(false);
    }
}
