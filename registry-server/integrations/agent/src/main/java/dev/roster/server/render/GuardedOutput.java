package dev.roster.server.render;

import freemarker.core.CommonMarkupOutputFormat;
import freemarker.core.CommonTemplateMarkupOutputModel;
import freemarker.template.TemplateModelException;
import java.io.IOException;
import java.io.Writer;
import org.jspecify.annotations.Nullable;

/** The FreeMarker output format for every {@code ${…}}. It rejects unsafe values instead of escaping them. */
final class GuardedOutput extends CommonMarkupOutputFormat<GuardedOutput.Written> {
    private final Syntax syntax;

    /** Text that is in the syntax of the file already. */
    final class Written extends CommonTemplateMarkupOutputModel<Written> {
        Written(@Nullable String plain, @Nullable String markup) {
            super(plain, markup);
        }

        @Override
        public GuardedOutput getOutputFormat() {
            return GuardedOutput.this;
        }
    }

    GuardedOutput(Syntax syntax) {
        this.syntax = syntax;
    }

    Written quote(String value) throws TemplateError {
        return new Written(null, syntax.quote(value));
    }

    @Override
    public void output(String value, Writer out) throws IOException, TemplateModelException {
        out.write(syntax.plain(value));
    }

    @Override
    public String escapePlainText(String value) throws TemplateModelException {
        return syntax.plain(value);
    }

    @Override
    public boolean isLegacyBuiltInBypassed(String builtIn) {
        return false;
    }

    @Override
    protected Written newTemplateMarkupOutputModel(@Nullable String plain, @Nullable String markup) {
        return new Written(plain, markup);
    }

    @Override
    public String getName() {
        return syntax.toString();
    }

    @Override
    public String getMimeType() {
        return "text/plain";
    }
}
