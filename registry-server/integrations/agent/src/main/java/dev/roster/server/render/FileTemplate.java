package dev.roster.server.render;

import dev.roster.server.render.FileReport.Outcome;
import freemarker.cache.StringTemplateLoader;
import freemarker.cache.StrongCacheStorage;
import freemarker.core.InvalidReferenceException;
import freemarker.core.ParseException;
import freemarker.core.StopException;
import freemarker.core.TemplateClassResolver;
import freemarker.core._CoreAPI;
import freemarker.template.Configuration;
import freemarker.template.SimpleObjectWrapper;
import freemarker.template.Template;
import freemarker.template.TemplateException;
import freemarker.template.TemplateExceptionHandler;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A parsed, sandboxed template. It can reach only {@link TemplateFunctions} and the templates beside it. */
final class FileTemplate {

    /**
     * Limit (Agent): Characters of a rendered file.
     *
     * <p>Sixteen times the largest document; more indicates an endless loop.
     */
    static final int MAX_CHARACTERS = 16 * 1024 * 1024;

    /** How long to wait for an interrupted run. One inside a regular expression ignores the interrupt. */
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(1);

    private final GuardedOutput output;
    private final Template template;
    private @Nullable Thread lastRun;

    /**
     * Parses a template.
     *
     * @param sources by name: its own, and all that it may include
     * @throws InvalidDefinitionException if the template has a syntax error
     */
    FileTemplate(Path folder, Map<String, String> sources, String name, Syntax syntax) throws IOException {
        output = new GuardedOutput(syntax);
        Configuration settings = new Interruptible();
        StringTemplateLoader loader = new StringTemplateLoader();
        sources.forEach((file, source) -> loader.putTemplate(file, syntax.withLineEnds(source)));
        settings.setTemplateLoader(loader);
        settings.setCacheStorage(new StrongCacheStorage());
        settings.setTemplateUpdateDelayMilliseconds(Long.MAX_VALUE);
        settings.setLocalizedLookup(false);
        settings.setDefaultEncoding("UTF-8");
        settings.setURLEscapingCharset("UTF-8");
        settings.setLocale(Locale.US);
        settings.setNumberFormat("c");
        settings.setBooleanFormat("c");
        settings.setInterpolationSyntax(Configuration.DOLLAR_INTERPOLATION_SYNTAX);
        settings.setRecognizeStandardFileExtensions(false);
        settings.setOutputFormat(output);
        settings.setObjectWrapper(new SimpleObjectWrapper(Configuration.VERSION_2_3_34));
        settings.setNewBuiltinClassResolver(TemplateClassResolver.ALLOWS_NOTHING_RESOLVER);
        // FreeMarker's messages quote values, so it logs none of them itself.
        settings.setTemplateExceptionHandler(TemplateExceptionHandler.RETHROW_HANDLER);
        settings.setLogTemplateExceptions(false);
        settings.setAttemptExceptionReporter((_, _) -> {});
        settings.setWrapUncheckedExceptions(true);
        try {
            template = settings.getTemplate(name);
        } catch (ParseException e) {
            throw new InvalidDefinitionException(folder.resolve(name) + ", line " + e.getLineNumber() + ", column "
                    + e.getColumnNumber() + ": " + e.getEditorMessage().strip());
        }
    }

    /** Renders the content. The inputs are read on another thread, which stops reading before this returns. */
    String render(Inputs inputs, Duration limit) throws RenderFailure, InterruptedException {
        if (lastRun != null && lastRun.isAlive()) {
            throw failure(template.getName() + " still runs, though it was stopped. Look at its regular expressions");
        }
        FutureTask<String> run = new FutureTask<>(() -> process(inputs));
        Thread thread = Thread.ofPlatform().daemon().name("roster-render-template").start(run);
        lastRun = thread;
        try {
            return run.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw failure(template.getName() + " was stopped after its timeout of " + limit.toMillis() + "ms");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RenderFailure failure) {
                throw failure;
            }
            throw new RenderFailure(Outcome.TEMPLATE_FAILED, template.getName() + " failed",
                    String.valueOf(e.getCause()));
        } finally {
            run.cancel(true);
            thread.join(STOP_PATIENCE);
        }
    }

    private String process(Inputs inputs) throws RenderFailure {
        Content content = new Content();
        TemplateFunctions functions = new TemplateFunctions(inputs, output);
        try {
            template.process(functions.byName(), content);
        } catch (TemplateException e) {
            throw failure(e, functions);
        } catch (IOException e) {
            throw failure(template.getName() + ": " + e.getMessage());
        } catch (StackOverflowError e) {
            throw failure(template.getName() + ": a macro or function calls itself endlessly");
        }
        return content.text.toString();
    }

    private static RenderFailure failure(String message) {
        return new RenderFailure(Outcome.TEMPLATE_FAILED, message);
    }

    private static RenderFailure failure(TemplateException e, TemplateFunctions functions) {
        String place = e.getTemplateSourceName() + ", line " + e.getLineNumber() + ": ";
        return switch (e) {
            case TemplateError refusal -> failure(place + e.getMessageWithoutStackTop() + refusal.value()
                    .flatMap(functions::ownerOf)
                    .map(owner -> ". The value is of the instance '" + owner.id() + "' of '" + owner.service() + "'")
                    .orElse(""));
            case StopException _ -> failure(place + e.getMessageWithoutStackTop());
            case InvalidReferenceException _ -> failure(place + e.getBlamedExpressionString()
                    + " is missing. Create it, correct its name, or give a default after an exclamation mark");
            default -> new RenderFailure(Outcome.TEMPLATE_FAILED, place + "the template failed",
                    e.getMessageWithoutStackTop());
        };
    }

    /** Makes loops interruptible in all templates, even included ones. FreeMarker has no setting for this. */
    private static final class Interruptible extends Configuration {
        private final Set<Template> prepared = new HashSet<>();

        Interruptible() {
            super(VERSION_2_3_34);
        }

        @Override
        public synchronized @Nullable Template getTemplate(String name, @Nullable Locale locale,
                @Nullable Object condition,
                @Nullable String encoding, boolean parse, boolean ignoreMissing) throws IOException {
            Template found = super.getTemplate(name, locale, condition, encoding, parse, ignoreMissing);
            if (found != null && prepared.add(found)) {
                _CoreAPI.addThreadInterruptedChecks(found);
            }
            return found;
        }
    }

    private static final class Content extends Writer {
        private final StringBuilder text = new StringBuilder();

        @Override
        public void write(char[] characters, int offset, int length) throws IOException {
            if (length > MAX_CHARACTERS - text.length()) {
                throw new IOException("the content has more than " + MAX_CHARACTERS + " characters");
            }
            text.append(characters, offset, length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
