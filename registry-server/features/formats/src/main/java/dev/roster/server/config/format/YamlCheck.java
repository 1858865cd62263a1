package dev.roster.server.config.format;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Validates YAML in two passes. The first checks the structure: a mapping at the top, scalar keys, no recursive
 * anchors, and at most {@link #MAX_NODES} nodes after aliases are expanded, as a Spring application does. The second
 * constructs the values, allowing only standard tags and no duplicate keys.
 */
final class YamlCheck {

    /** Maximum nodes after alias expansion. */
    private static final long MAX_NODES = DocumentFormat.MAX_VALUES;

    /** A key with a wide colon, or a colon and a non-ASCII space, as from web pages and Chinese input methods. */
    private static final Pattern ODD_COLON = Pattern
            .compile("(?m)^ *(?:- +)*[\\w.-]+(:[\\u00a0\\u2007\\u202f\\u3000]|\\uff1a)");

    /** Searching for these is much faster than for the pattern, which needs one of them. */
    private static final String ODD_CHARACTERS = "\u00a0\u2007\u202f\u3000\uff1a";

    private static final String EXPECTED = "YAML 1.1 with a mapping at the top, each key once, standard tags, nested at "
            + "most " + DocumentFormat.MAX_DEPTH + " deep";

    /** Only read after its construction, which takes longer than a short document. */
    static final Resolver RESOLVER = new Resolver();

    /** Key tags that Spring Boot treats as strings; merge keys disappear when merged. */
    static final Set<Tag> TEXTS = Set.of(Tag.STR, Tag.TIMESTAMP, Tag.MERGE);

    private YamlCheck() {}

    /** Returns the colons that look like the end of a key but are not. */
    static List<DocumentError> oddColons(String content) {
        if (ODD_CHARACTERS.chars().allMatch(odd -> content.indexOf(odd) < 0)) {
            return List.of();
        }
        return ODD_COLON.matcher(content).results().limit(DocumentFormat.MAX_HINTS)
                .map(colon -> DocumentError.at(content, colon.start(1),
                        "this colon does not end a key: it is full-width, or a non-ASCII space follows",
                        "an ASCII colon and space after a key"))
                .toList();
    }

    static Optional<DocumentError> firstFlaw(String content) {
        return unprintable(content).or(() -> shapeAndValues(content));
    }

    private static Optional<DocumentError> unprintable(String content) {
        int codePoint;
        for (int i = 0; i < content.length(); i += Character.charCount(codePoint)) {
            codePoint = content.codePointAt(i);
            if (!StreamReader.isPrintable(codePoint)) {
                return Optional.of(DocumentError.at(content, i,
                        String.format("found character U+%04X, which YAML does not allow", codePoint), EXPECTED));
            }
        }
        return Optional.empty();
    }

    private static Optional<DocumentError> shapeAndValues(String content) {
        LoaderOptions options = options();
        TracingConstructor constructor = new TracingConstructor(options);
        StreamReader reader = new StreamReader(content);
        try {
            BoundedEvents events = new BoundedEvents(new ParserImpl(reader, options));
            Composer composer = new Composer(events, RESOLVER, options);
            List<Node> documents = new ArrayList<>();
            while (composer.checkNode()) {
                documents.add(composer.getNode());
                new Shape().checkTop(documents.getLast());
            }
            documents.forEach(constructor::makeValues);
            // Scanning is most of the work, and the properties of a valid text are usually read next.
            var _ = ParseCache.briefly(content, Event.class, () -> events.seen);
            return Optional.empty();
        } catch (ShapeException e) {
            return flaw(content, e.where, e.problem);
        } catch (MarkedYAMLException e) {
            return begunBefore(e)
                    ? flaw(content, e.getContextMark(), e.getContext() + ", " + e.getProblem())
                    : flaw(content, e.getProblemMark(), e.getProblem());
        } catch (YAMLException e) {
            // Thrown without a position for malformed numbers and for deep nesting.
            return flaw(content, constructor.mark(), e.getMessage());
        } catch (NumberFormatException _) {
            // The scanner does not check that an escape has digits, or that they fit an int.
            return flaw(content, reader.getMark(), "found an escape sequence without a valid character code");
        }
    }

    /** Returns the parser's events of a text, without checking its structure. */
    static List<Event> events(String content) {
        return ParseCache.briefly(content, Event.class, () -> {
            Parser parser = new ParserImpl(new StreamReader(content), options());
            List<Event> events = new ArrayList<>();
            while (!parser.checkEvent(Event.ID.StreamEnd)) {
                events.add(parser.getEvent());
            }
            return events;
        });
    }

    static LoaderOptions options() {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setNestingDepthLimit(DocumentFormat.MAX_DEPTH);
        // The content size is already bounded, and MAX_NODES bounds alias expansion and reports a position.
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        return options;
    }

    /**
     * Returns whether to report the start of an unterminated construct. The parser fails later, for a string only at
     * the end of the document.
     */
    private static boolean begunBefore(MarkedYAMLException e) {
        String context = e.getContext();
        boolean string = "while scanning a quoted scalar".equals(context)
                && "found unexpected end of stream".equals(e.getProblem());
        return e.getContextMark() != null && (string || "while scanning a simple key".equals(context));
    }

    private static Optional<DocumentError> flaw(String content, @Nullable Mark mark, @Nullable String problem) {
        String known = problem == null ? "not YAML" : problem;
        return Optional.of(mark == null
                ? DocumentError.at(content, content.length(), known, EXPECTED)
                : new DocumentError(mark.getLine() + 1, mark.getColumn() + 1, known, EXPECTED));
    }

    /** Aborts the first pass at the first error; never leaves this class. */
    private static final class ShapeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Mark where;
        private final String problem;

        ShapeException(Node node, String problem) {
            this(node.getStartMark(), problem);
        }

        ShapeException(Mark where, String problem) {
            super(problem, null, false, false);
            this.where = where;
            this.problem = problem;
        }
    }

    /** The first pass over one document. */
    private static final class Shape {
        private static final long UNDER_WAY = -1;

        private static final Set<String> TRUTH = Set.of("true", "false", "yes", "no", "on", "off");

        /** The first non-string key, such as a number, in or below each mapping. */
        private final IdentityHashMap<Node, Node> otherKeys = new IdentityHashMap<>();

        /** The size of each node's subtree, with aliases expanded. */
        private final IdentityHashMap<Node, Long> sizes = new IdentityHashMap<>();

        void checkTop(Node top) {
            boolean empty = top instanceof ScalarNode scalar && Tag.NULL.equals(scalar.getTag());
            if (!empty && !(top instanceof MappingNode)) {
                throw new ShapeException(top, "found no mapping at the top");
            }
            size(top);
        }

        private long size(Node node) {
            Long known = sizes.putIfAbsent(node, UNDER_WAY);
            if (known != null) {
                if (known == UNDER_WAY) {
                    throw new ShapeException(node, "found an anchor that contains an alias of itself");
                }
                return known;
            }
            long size = 1;
            switch (node) {
                case MappingNode mapping -> {
                    for (NodeTuple entry : mapping.getValue()) {
                        size += sizeOfKey(entry.getKeyNode()) + size(entry.getValueNode());
                        bound(size, entry.getKeyNode());
                        noteOtherKeys(mapping, entry);
                    }
                }
                case SequenceNode sequence -> {
                    for (Node element : sequence.getValue()) {
                        size += size(element);
                        bound(size, sequence);
                        if (otherKeys.containsKey(element)) {
                            throw new ShapeException(otherKeys.get(element),
                                    "found a key below a list that needs quotes to be a string: no Spring Boot application"
                                            + " starts with it");
                        }
                    }
                }
                case ScalarNode scalar -> {
                    checkTruth(scalar);
                    checkNumber(scalar);
                }
                default -> {
                }
            }
            sizes.put(node, size);
            return size;
        }

        private void noteOtherKeys(MappingNode mapping, NodeTuple entry) {
            boolean text = TEXTS.contains(entry.getKeyNode().getTag());
            Node other = text ? otherKeys.get(entry.getValueNode()) : entry.getKeyNode();
            if (other != null) {
                otherKeys.putIfAbsent(mapping, other);
            }
        }

        /** The parser would silently yield null for a word that is tagged as boolean but is not one. */
        private static void checkTruth(ScalarNode scalar) {
            if (Tag.BOOL.equals(scalar.getTag()) && !TRUTH.contains(scalar.getValue().toLowerCase(Locale.ROOT))) {
                throw new ShapeException(scalar, "found " + scalar.getValue() + ", which is not a boolean");
            }
        }

        private static void checkNumber(ScalarNode scalar) {
            if (scalar.getValue().length() > DocumentFormat.MAX_NUMBER_CHARACTERS
                    && (Tag.INT.equals(scalar.getTag()) || Tag.FLOAT.equals(scalar.getTag()))) {
                throw new ShapeException(scalar, "found a number of " + scalar.getValue().length()
                        + " characters; quote it to make it a string");
            }
        }

        private static long sizeOfKey(Node key) {
            if (!(key instanceof ScalarNode scalar)) {
                throw new ShapeException(key, "found a key that is a list or a mapping");
            }
            checkNumber(scalar);
            return 1;
        }

        private static void bound(long size, Node node) {
            if (size > MAX_NODES) {
                throw new ShapeException(node, "found aliases that unfold to more than " + MAX_NODES + " nodes");
            }
        }
    }

    /** A parser that fails once a document has too many values. */
    private static final class BoundedEvents implements Parser {
        private final Parser parser;
        private final List<Event> seen = new ArrayList<>();
        private int values;

        BoundedEvents(Parser parser) {
            this.parser = parser;
        }

        @Override
        public boolean checkEvent(Event.ID choice) {
            return parser.checkEvent(choice);
        }

        @Override
        public Event peekEvent() {
            return parser.peekEvent();
        }

        @Override
        public Event getEvent() {
            Event event = parser.getEvent();
            if (event instanceof NodeEvent && ++values > DocumentFormat.MAX_VALUES) {
                throw new ShapeException(event.getStartMark(), DocumentFormat.TOO_MANY_VALUES);
            }
            seen.add(event);
            return event;
        }
    }

    /** Tracks the current node, for exceptions that carry no position. */
    private static final class TracingConstructor extends SafeConstructor {
        private @Nullable Node current;

        TracingConstructor(LoaderOptions options) {
            super(options);
            setAllowDuplicateKeys(options.isAllowDuplicateKeys());
        }

        void makeValues(Node document) {
            constructDocument(document);
        }

        @Override
        protected Object constructObject(Node node) {
            current = node;
            try {
                return super.constructObject(node);
            } catch (YAMLException | ShapeException e) {
                throw e;
            } catch (RuntimeException e) {
                // The parser leaks conversion exceptions: class casts, indexes, number formats.
                throw new ShapeException(node, "found a value that does not match its tag");
            }
        }

        @Nullable
        Mark mark() {
            return current == null ? null : current.getStartMark();
        }
    }
}
