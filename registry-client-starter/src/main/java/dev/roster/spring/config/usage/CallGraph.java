package dev.roster.spring.config.usage;

import dev.roster.spring.config.usage.MethodCode.Member;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Which methods of the application's own classes call which, from their byte code. Libraries are not entered. */
final class CallGraph {
    private static final int MAX_CLASSES = 10_000;

    private final Predicate<String> isOwn;
    private final @Nullable ClassLoader loader;
    private final Map<String, Optional<Class<?>>> types = new HashMap<>();
    private final Map<Class<?>, List<MethodCode>> classes = new LinkedHashMap<>();
    private final Map<QualifiedName, List<MethodCode>> byName = new HashMap<>();
    private final Set<String> signatures = new HashSet<>();
    private final Map<Class<?>, List<Class<?>>> subtypes = new HashMap<>();
    private final Map<Member, List<MethodCode>> targets = new HashMap<>();
    private final Map<MethodCode, Set<MethodCode>> callers = new HashMap<>();
    private final Map<MethodCode, Set<MethodCode>> possibleCallers = new HashMap<>();
    private int methodCount;
    private boolean complete = true;

    private record QualifiedName(String type, String method) {}

    /**
     * Reads the classes of beans, and the own classes that those use.
     *
     * @param isOwn tells the application's classes by their names
     */
    CallGraph(Set<Class<?>> beans, Predicate<String> isOwn, @Nullable ClassLoader loader) {
        this.isOwn = isOwn;
        this.loader = loader;
        Deque<Class<?>> open = new ArrayDeque<>(beans);
        while (!open.isEmpty()) {
            Class<?> next = open.pop();
            // The code of a lambda is in the class that declares it.
            boolean generated = next.isHidden() || Proxy.isProxyClass(next);
            if (!generated && isOwn.test(next.getName()) && !classes.containsKey(next)) {
                read(next, open);
            }
        }
        methods().forEach(method -> link(method, beans));
    }

    private void read(Class<?> type, Deque<Class<?>> open) {
        if (classes.size() >= MAX_CLASSES) {
            complete = false;
            return;
        }
        classes.put(type, List.of());
        try {
            classes.put(type, MethodCode.allOf(type, methodCount));
            Stream.ofNullable(type.getSuperclass()).forEach(open::add);
            open.addAll(List.of(type.getInterfaces()));
            Arrays.stream(type.getDeclaredFields()).forEach(field -> open.add(field.getType()));
        } catch (IOException | IllegalArgumentException | LinkageError e) {
            complete = false;
        }
        methodCount += methodsOf(type).size();
        withSupertypes(type).forEach(parent -> subtypes.computeIfAbsent(parent, key -> new ArrayList<>()).add(type));
        for (MethodCode method : methodsOf(type)) {
            byName.computeIfAbsent(new QualifiedName(type.getName(), method.name), key -> new ArrayList<>())
                    .add(method);
            signatures.add(method.name + method.descriptor);
            for (Set<Member> members : List.of(method.calls, method.handles, method.reads)) {
                for (Member member : members) {
                    if (!member.owner().equals(type.getName()) && isOwn.test(member.owner())) {
                        type(member.owner()).ifPresent(open::add);
                    }
                }
            }
        }
    }

    private void link(MethodCode caller, Set<Class<?>> beans) {
        for (Member call : caller.calls) {
            // A call of a library's interface, such as Supplier, is seldom one of the application's implementation.
            targets(call).forEach(target -> add(isOwn.test(call.owner()) ? callers : possibleCallers, target, caller));
            if (call.name().equals("<init>") && isOwn.test(call.owner())) {
                type(call.owner()).filter(type -> !beans.contains(type) && isCallback(type))
                        .ifPresent(type -> methodsOf(type).forEach(target -> add(possibleCallers, target, caller)));
            }
        }
        caller.handles.forEach(handle -> targets(handle).forEach(target -> add(possibleCallers, target, caller)));
    }

    /** Whether a library can call an object of this class. */
    private boolean isCallback(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .anyMatch(parent -> parent != Object.class && parent != Record.class && !isOwn.test(parent.getName()));
    }

    private static void add(Map<MethodCode, Set<MethodCode>> edges, MethodCode target, MethodCode caller) {
        edges.computeIfAbsent(target, key -> new LinkedHashSet<>()).add(caller);
    }

    private List<MethodCode> targets(Member call) {
        return targets.computeIfAbsent(call, this::findTargets);
    }

    private List<MethodCode> findTargets(Member call) {
        // Saves loading the classes of most calls to libraries.
        Class<?> owner = signatures.contains(call.name() + call.descriptor()) ? type(call.owner()).orElse(null) : null;
        if (owner == null || owner == Object.class) {
            return List.of();
        }
        Stream<Class<?>> related = call.name().equals("<init>")
                ? Stream.of(owner)
                : Stream.concat(withSupertypes(owner).stream(), subtypes.getOrDefault(owner, List.of()).stream());
        return related.distinct().flatMap(type -> method(type, call.name(), call.descriptor())).toList();
    }

    /** Returns a type, and all its superclasses and interfaces except {@code Object}. */
    static Set<Class<?>> withSupertypes(Class<?> type) {
        Set<Class<?>> found = new LinkedHashSet<>();
        addWithSupertypes(type, found);
        return found;
    }

    private static void addWithSupertypes(@Nullable Class<?> type, Set<Class<?>> found) {
        if (type != null && type != Object.class && found.add(type)) {
            addWithSupertypes(type.getSuperclass(), found);
            for (Class<?> parent : type.getInterfaces()) {
                addWithSupertypes(parent, found);
            }
        }
    }

    /** Returns the field that an instruction names, if the application's classes have it. */
    Optional<Field> field(Member member) {
        try {
            return isOwn.test(member.owner())
                    ? type(member.owner()).map(owner -> ReflectionUtils.findField(owner, member.name()))
                    : Optional.empty();
        } catch (IllegalStateException e) {
            // The type of one of its class's fields is absent.
            complete = false;
            return Optional.empty();
        }
    }

    /** Loads a class without initializing it; empty if it is absent. */
    Optional<Class<?>> type(String name) {
        return types.computeIfAbsent(name, key -> {
            try {
                return Optional.of(ClassUtils.forName(name, loader));
            } catch (ClassNotFoundException | LinkageError e) {
                return Optional.empty();
            }
        });
    }

    /** Returns whether every class could be read. */
    boolean isComplete() {
        return complete;
    }

    Stream<MethodCode> methods() {
        return classes.values().stream().flatMap(List::stream);
    }

    List<MethodCode> methodsOf(Class<?> type) {
        return classes.getOrDefault(type, List.of());
    }

    /** Returns the methods with a name that a class declares. */
    List<MethodCode> methodsNamed(String type, String name) {
        return byName.getOrDefault(new QualifiedName(type, name), List.of());
    }

    /** Returns the method that a class declares, if it was read. */
    Stream<MethodCode> method(Class<?> type, String name, String descriptor) {
        return methodsNamed(type.getName(), name).stream()
                .filter(method -> method.owner == type && method.descriptor.equals(descriptor));
    }

    /**
     * Returns methods and all that call them, directly or not.
     *
     * @param possibly whether a method also counts that only creates a lambda or callback with such a call
     */
    Set<MethodCode> withCallers(Collection<MethodCode> methods, boolean possibly) {
        Set<MethodCode> found = new LinkedHashSet<>();
        Deque<MethodCode> open = new ArrayDeque<>(methods);
        while (!open.isEmpty()) {
            MethodCode next = open.pop();
            if (found.add(next)) {
                open.addAll(callers.getOrDefault(next, Set.of()));
                open.addAll(possibly ? possibleCallers.getOrDefault(next, Set.of()) : Set.of());
            }
        }
        return found;
    }
}
