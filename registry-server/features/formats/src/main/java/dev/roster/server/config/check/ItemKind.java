package dev.roster.server.config.check;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.LineIndex;
import dev.roster.server.config.format.SourceNode;
import dev.roster.server.security.AccessScope;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Validates items that Roster itself interprets, such as routing rules. Implementations are stateless and found by
 * {@link java.util.ServiceLoader}, so that no way of publishing can be wired without them.
 */
public interface ItemKind {

    /** Returns whether an item of this name is of this kind. */
    boolean covers(String item);

    /** Returns errors, which prevent publishing, and warnings. */
    List<CheckFinding> check(Document document);

    /** Returns how the flags in such an item are read and switched. */
    default KilledFlags flags() {
        return KilledFlags.NONE;
    }

    /**
     * Takes back the change from one text to another in a third, if this kind has a better way than by properties.
     *
     * @param overwrites is given the name of each part that was changed again, and returns whether to take it back anyway
     */
    default Optional<String> revert(String before, String after, String current, Predicate<String> overwrites) {
        return Optional.empty();
    }

    /** A document with valid syntax that is about to be published. Not thread-safe. */
    final class Document {
        private final ReadView view;
        private final NamespaceName namespace;
        private final String item;
        private final DocumentFormat format;
        private final String content;
        private final Predicate<AccessScope> readable;
        private final LineIndex lines;
        private @Nullable List<SourceNode> sources;

        public Document(ReadView view, NamespaceName namespace, String item, DocumentFormat format, String content,
                Predicate<AccessScope> readable) {
            this.view = view;
            this.namespace = namespace;
            this.item = item;
            this.format = format;
            this.content = content;
            this.readable = readable;
            this.lines = new LineIndex(content);
        }

        public ReadView view() {
            return view;
        }

        public NamespaceName namespace() {
            return namespace;
        }

        public String item() {
            return item;
        }

        public DocumentFormat format() {
            return format;
        }

        public String content() {
            return content;
        }

        /** Returns whether a warning may reveal something about a scope. False when only errors are wanted. */
        public boolean mayRead(AccessScope scope) {
            return readable.test(scope);
        }

        /** Returns an error at a path such as {@code rules[0].to}, or at its nearest parent that exists. */
        public CheckFinding error(String path, String problem, String expected) {
            return finding(path, problem, expected, true);
        }

        /** Returns a warning, placed like an error. */
        public CheckFinding warning(String path, String problem, String expected) {
            return finding(path, problem, expected, false);
        }

        private CheckFinding finding(String path, String problem, String expected, boolean rejects) {
            if (sources == null) {
                sources = format == DocumentFormat.YAML || format == DocumentFormat.JSON
                        ? SourceNode.documents(format, content)
                        : List.of();
            }
            int offset = sources.isEmpty() ? 0 : offset(sources.getFirst(), "", path, 0);
            return new CheckFinding(CheckFinding.Kind.SCHEMA, lines.line(offset), lines.column(offset), path, problem,
                    expected, null, rejects);
        }

        private static int offset(SourceNode node, String name, String path, int start) {
            // Keys may contain dots, so the longest match is taken.
            SourceNode.Entry best = null;
            for (SourceNode.Entry entry : node.entries()) {
                String its = entry.nameIn(name);
                if ((path.equals(its) || path.startsWith(its + ".") || path.startsWith(its + "["))
                        && (best == null || entry.key().length() > best.key().length())) {
                    best = entry;
                }
            }
            return best == null ? start : offset(best.value(), best.nameIn(name), path, best.start());
        }
    }

    /** Returns whether a namespace's default plan releases these items in steps. */
    default boolean followsDefaultPlan() {
        return true;
    }

    /** Returns the document that has the same effect as no item, if there is one. */
    default Optional<String> emptyDocument() {
        return Optional.empty();
    }
}
