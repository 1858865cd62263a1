package dev.roster.console.layout;

import java.util.Set;
import org.springframework.stereotype.Component;
import org.thymeleaf.dialect.IPostProcessorDialect;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.ICloseElementTag;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IText;
import org.thymeleaf.postprocessor.IPostProcessor;
import org.thymeleaf.postprocessor.PostProcessor;
import org.thymeleaf.templatemode.TemplateMode;

/**
 * Shows characters that reorder text, or hide in it, by their code: {@code [U+202E]}. A comment or the output of a check must not read as
 * something else than it is. It is done to all text of all pages, so that no template can forget it. Fields keep what they hold, since that is sent
 * back.
 */
@Component
final class VisibleMarks implements IPostProcessorDialect {

    @Override
    public String getName() {
        return "visible marks";
    }

    @Override
    public int getDialectPostProcessorPrecedence() {
        return 0;
    }

    @Override
    public Set<IPostProcessor> getPostProcessors() {
        return Set.of(new PostProcessor(TemplateMode.HTML, Handler.class, 0));
    }

    /** Thymeleaf makes one for each page. */
    public static final class Handler extends AbstractTemplateHandler {
        private boolean inField;

        @Override
        public void handleOpenElement(IOpenElementTag tag) {
            inField = tag.getElementCompleteName().equals("textarea");
            super.handleOpenElement(tag);
        }

        @Override
        public void handleCloseElement(ICloseElementTag tag) {
            inField = false;
            super.handleCloseElement(tag);
        }

        @Override
        public void handleText(IText text) {
            if (inField || !hasMark(text.getText())) {
                super.handleText(text);
                return;
            }
            StringBuilder shown = new StringBuilder();
            text.getText().chars().forEach(c -> shown.append(isMark(c) ? "[U+%04X]".formatted(c) : (char) c));
            super.handleText(getContext().getModelFactory().createText(shown));
        }

        private static boolean hasMark(String text) {
            for (int i = 0; i < text.length(); i++) {
                if (isMark(text.charAt(i))) {
                    return true;
                }
            }
            return false;
        }

        /** Not the two joiners: emoji and several scripts are written with them. */
        private static boolean isMark(int c) {
            return c > 0x7F && Character.getType(c) == Character.FORMAT && c != 0x200C && c != 0x200D;
        }
    }
}
