package dev.roster.spring.config.rebind;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.live.LiveProperties.Effect;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ObjectUtils;
import org.springframework.util.function.SingletonSupplier;

/** The change of one properties bean in one refresh. Creating it leaves the running bean as it is. */
final class BeanUpdate {

    private final PropertiesBean bean;
    private final Initialization initialization;
    /** The changed properties below its prefix, with their spellings. */
    private final Map<ConfigurationPropertyName, String> changed;
    private final Predicate<ConfigurationPropertyName> isSet;
    private final @Nullable Twins twins;
    private final List<Difference> changesOfInit;
    private final List<Difference> differences = new ArrayList<>();
    private final List<OutsideSetters.Call> calls = new ArrayList<>();
    private final Map<String, String> doubts = new HashMap<>();
    private final Deque<FieldWrite> written = new ArrayDeque<>();

    private record Twins(Object before, Object after) {}

    /**
     * Finds what is to be written.
     *
     * @param isSet tells whether the environment has a property, or one below it
     * @param newTwin null for a bean without twins, whose changed properties are bound in place
     */
    BeanUpdate(PropertiesBean bean, Map<ConfigurationPropertyName, String> changed,
            Predicate<ConfigurationPropertyName> isSet, @Nullable Supplier<Object> newTwin) {
        this.bean = bean;
        this.initialization = bean.initialization();
        this.changed = changed;
        this.isSet = isSet;
        this.twins = newTwin == null ? null : new Twins(bean.previousTwin(), newTwin.get());
        this.changesOfInit = twins != null && initialization.restarts ? bean.changesOfInit() : List.of();
        if (twins != null && newTwin != null) {
            compare(twins, SingletonSupplier.of(newTwin));
        }
    }

    boolean changesNothing() {
        return differences.isEmpty();
    }

    /** Returns the state that it is going to have. */
    Object state() {
        return twins == null ? bean.live : twins.after();
    }

    private void compare(Twins both, SingletonSupplier<Object> secondTwin) {
        List<ConfigurationPropertyName> kept = new ArrayList<>();
        for (Difference found : Difference.between(both.before(), both.after(), this::isOneValue)) {
            Difference override = bean.overrides.get(found.path());
            if (override != null && Difference.isSame(found.after(), override.before())) {
                differences.add(new Difference(found.path(), found.before(), override.after()));
                kept.add(nameOf(found.path()));
            } else if (override != null) {
                doubt(nameOf(found.path()), "the application's code sets it while it starts");
                // Code that has replaced a value would do so again, while that which fills in a missing one would not.
                if (!ObjectUtils.isEmpty(override.before())
                        && !(override.before() instanceof Number number && number.doubleValue() == 0)) {
                    kept.add(nameOf(found.path()));
                } else {
                    differences.add(found);
                }
            } else if (below(nameOf(found.path())).findAny().isPresent() || !isRandom(found, both, secondTwin)) {
                differences.add(found);
            }
        }
        Set<String> differing = differences.stream().flatMap(found -> found.path().stream()).map(Field::getName)
                .collect(Collectors.toSet());
        if (!Collections.disjoint(initialization.skipped.read, differing)) {
            doubt(bean.prefix, "its init method ran with the old value");
        }
        if (initialization.accumulates()) {
            doubt(bean.prefix, "its init method ran again, and may have added to its earlier result");
        }
        if (initialization.keepsWhatWasRemoved()) {
            Stream.concat(changed.keySet().stream().filter(isSet.negate()),
                    differences.stream().filter(found -> Containers.losesElements(found.before(), found.after()))
                            .map(found -> nameOf(found.path())))
                    .forEach(bean.leftOutside::add);
            bean.leftOutside
                    .forEach(
                            name -> doubt(name, "its init method may have left the earlier value outside of the bean"));
        }
        // A source may also have changed in place, without a name to show for it.
        Stream.concat(changed.keySet().stream(), differences.stream().map(found -> nameOf(found.path())))
                .filter(name -> !kept.contains(name))
                .flatMap(name -> Stream.ofNullable(bean.setters.callFor(name, both.after()))).distinct().toList()
                .forEach(call -> add(call, both.after()));
        if (!initialization.restarts) {
            fieldsOf(List.of(), both.after(), initialization.effects.written)
                    .filter(found -> !isProperty(found, both.after())
                            && Difference.isSame(Members.read(both.before(), found.path()), found.after()))
                    .filter(Difference::exists).forEach(this::addUnlessFound);
        }
    }

    /** A nested object is replaced if a converter has created it, or if code has chosen it and may use it elsewhere. */
    private boolean isOneValue(List<Field> path) {
        Field field = path.get(path.size() - 1);
        return changed.containsKey(nameOf(path)) || initialization.effects.written.contains(field.getName())
                || bean.setters.assignedByOthers(field);
    }

    /** Both twins may agree on a field that the running bean has changed since, such as a cache that a setter drops. */
    private void add(OutsideSetters.Call call, Object twin) {
        if (differences.stream().anyMatch(found -> found.encloses(call.owner()))) {
            // The object that has the setter is replaced.
            return;
        }
        fieldsOf(call.owner(), twin, call.fields()).filter(found -> call.reachesOutside() || found.exists())
                .forEach(this::addUnlessFound);
        if (call.reachesOutside()) {
            calls.add(call);
        }
    }

    private void addUnlessFound(Difference difference) {
        if (differences.stream().noneMatch(found -> difference.encloses(found.path()))) {
            differences.add(difference);
        }
    }

    /** Returns whether a value differs from start to start, as <code>${random.uuid}</code> does. */
    private boolean isRandom(Difference found, Twins both, SingletonSupplier<Object> secondTwin) {
        if (found.path().isEmpty()) {
            return false;
        }
        Object again = Members.read(secondTwin.obtain(), found.path());
        boolean derived = !Members.of(found.ownerIn(both.after())).hasSetter(found.field())
                || initialization.effects.written.contains(found.field().getName());
        return !(derived ? Difference.mayBeSame(found.after(), again) : Difference.isSame(found.after(), again));
    }

    private boolean isProperty(Difference found, Object twin) {
        Members members = Members.of(found.ownerIn(twin));
        return members.hasSetter(found.field()) || (found.isOfContainers() && members.hasGetter(found.field()));
    }

    /** Returns some fields of the bean or of a nested object, with the values of the running bean and of a twin. */
    private Stream<Difference> fieldsOf(List<Field> owner, Object twin, Set<String> names) {
        Object object = Members.read(twin, owner);
        return (object == null ? Stream.<Field>empty() : Members.of(object).fields.stream())
                .filter(field -> names.contains(field.getName()))
                .map(field -> Stream.concat(owner.stream(), Stream.of(field)).toList())
                .map(path -> new Difference(path, Members.read(bean.live, path), Members.read(twin, path)));
    }

    private ConfigurationPropertyName nameOf(List<Field> path) {
        return bean.prefix.append(PropertyNames
                .of(path.stream().map(field -> Members.key(field.getName())).collect(Collectors.joining("."))));
    }

    private Stream<String> below(ConfigurationPropertyName parent) {
        return changed.keySet().stream().filter(name -> PropertyNames.contains(parent, name)).map(changed::get)
                .filter(Objects::nonNull);
    }

    private void doubt(ConfigurationPropertyName parent, String reason) {
        below(parent).forEach(property -> doubts.put(property, reason));
    }

    /** Changes the running bean, and returns the properties of which it is not known whether that is enough. */
    List<Effect> apply() {
        change(twins == null ? null : twins.after(), () -> {
            IdentityHashMap<Object, Object> running = new IdentityHashMap<>();
            Twins both = Objects.requireNonNull(twins);
            matchRunning(List.of(), both.before(), both.after(), bean.live, running);
            StateCopy copier = bean.copier(running);
            List<FieldWrite> writes = differences.stream().map(found -> writeOf(found, copier)).toList();
            written.addAll(writes);
            return () -> writes.forEach(FieldWrite::apply);
        });
        return doubts.entrySet().stream()
                .map(doubt -> new Effect(doubt.getKey(), bean.name(), PropertyState.UNKNOWN, doubt.getValue()))
                .toList();
    }

    /** Takes back all that {@link #apply} has done, also if it failed. The environment must be the old one again. */
    void undo() {
        List<FieldWrite> writes = new ArrayList<>(written);
        Collections.reverse(writes);
        change(twins == null ? null : twins.before(), () -> () -> writes.forEach(FieldWrite::undo));
    }

    /** @param preparation returns the writes, which it must find before a setter has changed the bean */
    private void change(@Nullable Object twin, Supplier<Runnable> preparation) {
        if (initialization.restarts) {
            initialization.stop(bean.live);
        }
        if (twin == null) {
            PartialBinding.bindOnly(bean.factory, bean.live, bean.name(), listsAsWholes(), false,
                    bean.setters::staticDefault);
            changed.keySet().stream().filter(isSet.negate()).forEach(this::doubtDefault);
        } else {
            Runnable writes = preparation.get();
            bean.setCurrent(twin);
            bean.setters.call(calls, twin, isSet).forEach(this::doubtDefault);
            // Its own methods may guard several fields by its monitor.
            synchronized (bean.live) {
                writes.run();
            }
            if (initialization.restarts) {
                resetForInitMethods(twin);
            }
        }
        if (initialization.restarts) {
            initialization.start(bean.live);
            bean.noteInitialized();
        }
    }

    private List<ConfigurationPropertyName> listsAsWholes() {
        return changed.keySet().stream().map(name -> name.chop(bean.prefix.getNumberOfElements() + 1)).toList();
    }

    private void doubtDefault(ConfigurationPropertyName property) {
        doubt(property, "it was removed, and its default is not known");
    }

    /**
     * An init method that fills in or normalizes a property, or adds to a container, must not find its earlier result. What
     * it has changed is known from the bean itself; its byte code only tells which of that it may read.
     */
    private void resetForInitMethods(Object twin) {
        MethodEffects does = initialization.effects;
        IdentityHashMap<Object, Object> self = new IdentityHashMap<>();
        self.put(twin, bean.live);
        StateCopy copier = bean.copier(self);
        Stream<Difference> ofInit = changesOfInit.stream()
                .filter(found -> !found.path().isEmpty() && does.read.contains(found.field().getName()))
                .filter(found -> Members.read(twin, found.path().subList(0, found.path().size() - 1)) != null)
                .map(found -> new Difference(found.path(), found.after(), Members.read(twin, found.path())))
                .filter(found -> isProperty(found, twin)
                        || (found.isOfContainers() && does.updated.contains(found.field().getName())));
        // Such as a mark that the bean is closed.
        Stream<Difference> ofDestruction = fieldsOf(List.of(), twin, initialization.destruction.written)
                .filter(found -> !does.written.contains(found.field().getName()) && !found.isOfContainers()
                        && found.exists());
        Stream.concat(ofInit, ofDestruction)
                .map(found -> writeOf(found, copier)).toList()
                .forEach(write -> {
                    written.add(write);
                    write.apply();
                });
    }

    /** Notes which objects of the twin are objects of the running bean, so that a new value refers to those. */
    private void matchRunning(List<Field> path, @Nullable Object before, @Nullable Object after,
            @Nullable Object running, IdentityHashMap<Object, Object> matches) {
        boolean stays = differences.stream().noneMatch(found -> found.path().equals(path));
        if (after instanceof Map<?, ?> map && before instanceof Map<?, ?> old && running instanceof Map<?, ?> live) {
            map.forEach((key, value) -> match(Difference.isSame(old.get(key), value) ? value : null, live.get(key),
                    matches));
        } else if (after instanceof List<?> list && running instanceof List<?> live) {
            for (int i = 0; stays && live.size() == list.size() && i < list.size(); i++) {
                match(list.get(i), live.get(i), matches);
            }
        } else if (stays && after != null && running != null && (path.isEmpty() || match(after, running, matches))) {
            matches.put(after, running);
            for (Field field : Members.of(after).fields) {
                List<Field> step = List.of(field);
                matchRunning(Stream.concat(path.stream(), step.stream()).toList(), Members.read(before, step),
                        Members.read(after, step), Members.read(running, step), matches);
            }
        }
    }

    private static boolean match(@Nullable Object ofTwin, @Nullable Object running,
            IdentityHashMap<Object, Object> matches) {
        return ofTwin != null && running != null && !Difference.isIdentical(ofTwin, running)
                && ofTwin.getClass() == running.getClass() && Members.of(ofTwin).nested
                && !Containers.isContainer(ofTwin) && matches.putIfAbsent(ofTwin, running) == null;
    }

    private FieldWrite writeOf(Difference difference, StateCopy copier) {
        Object value = copier.ofValue(difference.after());
        Object running = Members.read(bean.live, difference.path());
        Object before = difference.before();
        if (value != null && running != null && before != null && Containers.isMutable(value)
                && !Difference.isIdentical(value, difference.after())) {
            Containers.keepChangesOfCode(running, before, value);
            Difference atStart = bean.mapsChangedAtStart.get(difference.path());
            if (atStart != null) {
                Containers.uncoverEntriesOfCode(atStart, before, value);
            }
        }
        // Code may count on a container that the bean never replaces. One with a setter may be kept for comparison.
        boolean permanent = Containers.isMutable(running) && !difference.path().isEmpty()
                && (Modifier.isFinal(difference.field().getModifiers())
                        || !Members.of(difference.ownerIn(bean.live)).hasSetter(difference.field()));
        return new FieldWrite(bean.live, difference.path(), value, permanent ? bean.users() : List.of());
    }
}
