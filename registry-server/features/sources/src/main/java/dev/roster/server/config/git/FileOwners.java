package dev.roster.server.config.git;

import dev.roster.server.config.git.Layout.Slot;
import dev.roster.server.config.spring.SpringDocuments;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups the files that an application reads, so that they are held back together. Not thread-safe.
 *
 * <p>A name does not tell whether {@code orders-api} is an application or a profile of {@code orders}. It counts as a
 * profile if there is a document {@code orders}, unless it is known as an application or has a folder of its own.
 */
final class FileOwners {
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, Set<String>> files = new HashMap<>();
    private final Map<String, Set<String>> importers = new HashMap<>();

    /**
     * Groups files.
     *
     * @param slots the files of the published commit and of the new one
     * @param texts gives the published and the new text of a file
     */
    FileOwners(Layout layout, Map<String, Slot> slots, Predicate<String> isApplication,
            Function<String, Stream<String>> texts) {
        Set<String> documents = slots.values().stream().flatMap(slot -> Stream.ofNullable(slot.wanted()))
                .collect(Collectors.toSet());
        Map<String, String> byFolder = new HashMap<>();
        slots.keySet().forEach(path -> layout.application(path).ifPresent(name -> byFolder.put(path, name)));
        Predicate<String> known = isApplication.or(Set.copyOf(byFolder.values())::contains);
        slots.forEach((path, slot) -> {
            String name = slot.wanted();
            String owner = byFolder.getOrDefault(path, name == null ? "/" + path : owner(name, known, documents));
            owners.put(path, owner);
            files.computeIfAbsent(owner, _ -> new HashSet<>()).add(path);
            if (slot.hasProperties()) {
                texts.apply(path).filter(text -> text.contains("import"))
                        .flatMap(text -> SpringDocuments.load(slot.format(), text).documents().stream())
                        .flatMap(document -> document.imports(path)).filter(slots::containsKey)
                        .forEach(imported -> importers.computeIfAbsent(imported, _ -> new HashSet<>()).add(path));
            }
        });
    }

    private static String owner(String document, Predicate<String> known, Set<String> documents) {
        if (Layout.isShared(document)) {
            return Layout.SHARED;
        }
        String owner = document;
        for (String name = document; !name.isEmpty(); name = name.substring(0, Math.max(0, name.lastIndexOf('-')))) {
            if (known.test(name)) {
                return name;
            }
            owner = documents.contains(name) ? name : owner;
        }
        return owner;
    }

    boolean isShared(String path) {
        return Layout.SHARED.equals(owners.get(path));
    }

    boolean isImported(String path) {
        return importers.containsKey(path);
    }

    /** Returns a file with all files of its application and of the applications that import it. */
    Set<String> readWith(String path) {
        Set<String> readers = new HashSet<>(Set.of(path));
        Deque<String> open = new ArrayDeque<>(readers);
        while (!open.isEmpty()) {
            for (String importer : importers.getOrDefault(open.pop(), Set.of())) {
                if (readers.add(importer)) {
                    open.push(importer);
                }
            }
        }
        return readers.stream().map(owners::get).distinct()
                .flatMap(owner -> files.getOrDefault(owner, Set.of()).stream()).collect(Collectors.toSet());
    }
}
