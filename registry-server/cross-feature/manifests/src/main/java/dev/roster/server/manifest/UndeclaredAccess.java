package dev.roster.server.manifest;

import dev.roster.server.security.Caller;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The objects that give access to the declared namespaces without being declared, as far as the caller administers them. */
final class UndeclaredAccess {

    private final CurrentState current;
    private final SortedMap<ObjectId, String> rights = new TreeMap<>();

    UndeclaredAccess(Caller caller, CurrentState current, Set<ObjectId> declared,
            Function<Section, SectionMapper> mappers) {
        this.current = current;
        Set<String> namespaces = declared.stream().filter(id -> id.section() == Section.NAMESPACES).map(ObjectId::ns)
                .collect(Collectors.toSet());
        for (ObjectId id : current.forms().keySet()) {
            // Files cannot declare a user's own role. The caller's would be listed in every run.
            boolean undeclared = id.section() == Section.USERS
                    ? !id.name().equals(caller.name())
                    : !declared.contains(id);
            if (undeclared && !namespaces.isEmpty()) {
                mappers.apply(id.section()).accessTo(namespaces, caller, id).ifPresent(text -> rights.put(id, text));
            }
        }
    }

    /** Returns what a strict run deletes. Users and groups reach beyond the namespaces, and another set has its own files. */
    List<ObjectId> strays() {
        return rights.keySet().stream().filter(this::isStray).toList();
    }

    /** Returns a line for each object that the filter accepts. */
    List<String> describe(Predicate<ObjectId> filter) {
        return rights.keySet().stream().filter(filter).map(id -> id + ": " + rights.get(id) + remark(id)).toList();
    }

    private boolean isStray(ObjectId id) {
        return id.section().hasNamespace() && !current.owners().containsKey(id);
    }

    private String remark(ObjectId id) {
        String set = current.owners().get(id);
        return set != null ? " (of the set '" + set + "')" : isStray(id) ? " (--strict deletes it)" : "";
    }
}
