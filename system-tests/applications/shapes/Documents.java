package shapes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A seeded sequence of configurations. It depends on the seed and on what a start accepts, not on the refresh. */
final class Documents {

    /** Roster's item, and a local file that overrides it. */
    record Document(Map<String, String> item, Map<String, String> file) {
        static String yaml(Map<String, String> properties) {
            return properties.entrySet().stream().map(entry -> "'" + entry.getKey() + "': " + entry.getValue() + "\n")
                    .collect(Collectors.joining());
        }

        Map<String, String> part(boolean local) {
            return local ? file : item;
        }

        Document with(boolean local, Map<String, String> part) {
            return local ? new Document(item, part) : new Document(part, file);
        }
    }

    /**
     * @param local whether the file changes, and not the item
     * @param edits what differs from the last valid document; null stands for a removal
     */
    record Step(int number, String kind, boolean local, Document document, Map<String, String> edits) {
        @Override
        public String toString() {
            return "step " + number + ", " + kind + (local ? " in the file " : " in the item ") + edits;
        }
    }

    private static final int UNDO_DEPTH = 5;

    private final Random random;
    private final List<Shape<?>> shapes;
    private final List<Document> valid = new ArrayList<>();
    private Step invalid;
    private int number;

    Documents(long seed, List<Shape<?>> shapes) {
        this.random = new Random(seed);
        this.shapes = shapes;
    }

    /** Returns a document that sets about half of the properties, so that some are removed after the start. */
    Document first(Function<Document, RuntimeException> start) {
        RuntimeException failure = null;
        for (int attempt = 0; attempt < 50; attempt++) {
            Map<String, String> item = new TreeMap<>();
            shapes.stream().flatMap(shape -> shape.keys.stream()).filter(key -> random.nextBoolean())
                    .forEach(key -> item.put(key.name(), any(key.usual())));
            Document document = new Document(item, Map.of());
            failure = start.apply(document);
            if (failure == null) {
                valid.add(document);
                return document;
            }
        }
        throw new IllegalStateException("no document starts", failure);
    }

    /** An invalid part is repaired before the other part changes, since a publication does not reload the file. */
    Step next() {
        boolean local = invalid == null ? random.nextInt(12) == 0 : invalid.local();
        Document last = valid.get(valid.size() - 1);
        Map<String, String> part = new TreeMap<>(last.part(local));
        int dice = random.nextInt(100);
        String kind;
        if (invalid != null && dice < 35) {
            kind = "undo of an invalid version";
        } else if (invalid != null && dice < 50) {
            kind = "edit of an invalid version";
            part = new TreeMap<>(invalid.document().part(local));
            edit(part, local);
        } else if (invalid == null && dice < 12) {
            kind = "undo";
            part = any(valid).part(local);
        } else if (dice >= 85) {
            kind = "faulty edit";
            edit(part, local);
            Shape.Key key = any(editable(local).stream().flatMap(shape -> shape.keys.stream())
                    .filter(candidate -> !candidate.faulty().isEmpty()).toList());
            part.put(key.name(), any(key.faulty()));
        } else {
            kind = "edit";
            edit(part, local);
        }
        return new Step(++number, kind, local, last.with(local, part), edits(last.part(local), part));
    }

    void record(Step step, boolean starts) {
        invalid = starts ? null : step;
        if (starts) {
            valid.add(step.document());
            if (valid.size() > UNDO_DEPTH) {
                valid.remove(0);
            }
        }
    }

    private void edit(Map<String, String> part, boolean local) {
        if (local) {
            // Keeps the file small, so that it hides few changes of the item.
            part.keySet().removeIf(name -> random.nextBoolean());
        }
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            Shape<?> shape = any(editable(local));
            if (random.nextInt(10) == 0) {
                shape.keys.forEach(key -> part.remove(key.name()));
                continue;
            }
            for (int keys = 1 + random.nextInt(3); keys > 0; keys--) {
                Shape.Key key = any(shape.keys);
                if (random.nextInt(3) == 0) {
                    part.remove(key.name());
                } else {
                    part.put(key.name(), any(key.usual()));
                }
            }
        }
    }

    /** Only the properties of items have states, so nothing could excuse a difference that comes from the file. */
    private List<Shape<?>> editable(boolean local) {
        return shapes.stream().filter(shape -> !shape.keys.isEmpty() && (!local || shape.isLive())).toList();
    }

    private static Map<String, String> edits(Map<String, String> before, Map<String, String> after) {
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        Map<String, String> edits = new TreeMap<>();
        names.stream().filter(name -> !before.containsKey(name) || !before.get(name).equals(after.get(name)))
                .forEach(name -> edits.put(name, after.get(name)));
        return edits;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
