package dev.roster.server.manifest;

import dev.roster.server.feed.Namespaces;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The objects on the server before a run.
 *
 * @param all every object with a key, also those that the caller may not see
 * @param forms the exported form of those that the caller administers
 * @param owners the set of each of those that has one
 */
record CurrentState(Set<ObjectId> all, SortedMap<ObjectId, Object> forms, Map<ObjectId, String> owners) {

    static CurrentState read(Caller caller, ReadView view, Function<Section, SectionMapper> mappers,
            Namespaces namespaces) {
        CurrentState state = new CurrentState(new HashSet<>(), new TreeMap<>(), new HashMap<>());
        Stream.of(Section.values()).forEach(section -> state.all.addAll(section.stored(view)));
        Stream<ObjectId> listed = namespaces.list(caller).names().stream()
                .map(name -> new ObjectId(Section.NAMESPACES, name.value(), ""));
        Stream.concat(state.all.stream(), listed).filter(id -> caller.may(Role.ADMIN, id.scope()))
                .forEach(id -> mappers.apply(id.section()).find(caller, id).ifPresent(form -> {
                    state.forms.put(id, form);
                    Ownership.of(view, id).ifPresent(set -> state.owners.put(id, set));
                    if (id.section().hasNamespace() && !id.isOnPattern()) {
                        state.forms.computeIfAbsent(id.sibling(Section.NAMESPACES),
                                namespace -> mappers.apply(Section.NAMESPACES).find(caller, namespace).orElse(null));
                    }
                }));
        return state;
    }
}
