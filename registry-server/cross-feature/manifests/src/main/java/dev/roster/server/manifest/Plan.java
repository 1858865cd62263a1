package dev.roster.server.manifest;

import dev.roster.api.deletion.Deletion;
import dev.roster.api.manifest.ApplyResult;
import dev.roster.api.manifest.ManifestChange;
import dev.roster.api.manifest.ManifestChange.ManifestAction;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.reference.SecretStores;
import dev.roster.server.manifest.Mistakes.Mistake;
import dev.roster.server.manifest.NamespaceMappers.RulesMapper;
import dev.roster.server.manifest.SectionMapper.Desired;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grantee;
import dev.roster.server.security.Groups;
import dev.roster.server.security.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The steps from the current state to the declared one. Creating it validates everything and writes nothing. */
final class Plan implements SectionMapper.Context {

    private static final Set<Section> SETTINGS = EnumSet.of(Section.QUOTA, Section.PUBLISH_RULES,
            Section.HISTORY_POLICY, Section.ROLLOUT_POLICY);
    private static final Set<Section> FOR_GLOBAL_ADMINS = EnumSet.of(Section.QUOTA, Section.GIT);

    private final Caller caller;
    private final ApplyOptions options;
    private final CurrentState current;
    private final SortedMap<ObjectId, YamlValue> declared;
    private final SortedSet<ObjectId> obsolete = new TreeSet<>();
    private final UndeclaredAccess undeclared;
    /** The exported forms after the run. */
    private final Map<ObjectId, Object> outcome;
    private final List<Step> steps = new ArrayList<>();
    private final Map<String, Deletion> deletions = new TreeMap<>();
    private int unchanged;
    private int unowned;

    /** @param claim whether the object becomes part of the set */
    record Step(ObjectId id, ManifestAction action, List<String> details, boolean claim, Runnable write) {}

    /** @throws ProblemException with the mistakes, if there are any */
    Plan(Caller caller, ApplyOptions options, CurrentState current, Function<Section, SectionMapper> mappers) {
        this.caller = caller;
        this.options = options;
        this.current = current;
        Mistakes mistakes = new Mistakes();
        declared = Declarations.read(options.files(), mistakes);
        if (isDeployment()) {
            // Its grants must not fail for a namespace that was deleted, or that cannot get its record during an upgrade.
            declared.entrySet().removeIf(
                    one -> one.getKey().section() == Section.NAMESPACES && !Declarations.hasSettings(one.getValue()));
        }
        outcome = new HashMap<>(current.forms());
        current.owners().forEach((id, set) -> {
            if (set.equals(options.set()) && !declared.containsKey(id)
                    && !(isDeployment() && id.section() == Section.NAMESPACES)) {
                obsolete.add(id);
            }
        });
        undeclared = new UndeclaredAccess(caller, current, declared.keySet(), mappers);
        if (options.strict()) {
            obsolete.addAll(undeclared.strays());
            undeclared.strays().forEach(id -> mistakes.collect(() -> requireNoLockout(id)));
        }
        declared.forEach((id, value) -> mistakes.collect(() -> put(id, value, value.validated(() -> {
            caller.require(Role.ADMIN, id.scope());
            return mappers.apply(id.section()).read(caller, id, value, this);
        }))));
        mistakes.requireNone();
        if (options.prune()) {
            obsolete.reversed().stream().filter(id -> !goesWithItsNamespace(id))
                    .forEach(id -> mistakes.collect(() -> delete(id, mappers.apply(id.section()))));
            current.all().forEach(id -> mistakes.collect(() -> requireNoCascade(id)));
        }
        steps.stream().filter(this::isGitOrReview).forEach(step -> mistakes.collect(() -> requireNotBoth(step.id)));
        mistakes.collect(this::requireRoomInGroups);

        mistakes.collect(() -> requireRoom(Section.GIT, GitSources.MAX_SOURCES));
        mistakes.collect(this::requireRoomForStores);
        mistakes.requireNone();
        // These exclude each other, so either one comes after the removal of the other.
        steps.sort(Comparator.comparing(this::isGitOrReview));
    }

    /** That set is pruned without a confirmation, so it never deletes an environment. */
    private boolean isDeployment() {
        return options.set().equals(ApplyOptions.DEPLOYMENT_SET);
    }

    /** It stays in the deleted environment, and comes back with it. */
    private boolean goesWithItsNamespace(ObjectId id) {
        return id.section() != Section.NAMESPACES && obsolete.contains(id.sibling(Section.NAMESPACES));
    }

    List<Step> steps() {
        return steps;
    }

    /** Returns the deletions that need a confirmation. */
    List<Deletion> deletions() {
        return deletions.values().stream().filter(Deletion::needsConfirmation).toList();
    }

    ApplyResult result() {
        return new ApplyResult(
                steps.stream().map(step -> new ManifestChange(step.action, step.id.toString(), step.details)).toList(),
                unchanged, unowned, options.prune() ? List.of() : obsolete.stream().map(ObjectId::toString).toList(),
                undeclared.describe(id -> !obsolete.contains(id)), deletions());
    }

    @Override
    public Map<String, String> secrets() {
        return options.secrets();
    }

    @Override
    public void requireConfirmed(Deletion deletion) {
        deletions.put(deletion.name(), deletion);
    }

    @Override
    public void requireExisting(ObjectId id, YamlValue reference) {
        if (options.prune() && obsolete.contains(id)) {
            throw reference.mistake(id + (current.owners().containsKey(id)
                    ? " is no longer declared, so --prune would delete it"
                    : " is not declared, so --strict would delete it"));
        }
        if (!declared.containsKey(id) && !current.all().contains(id)) {
            List<String> visible = Stream.concat(declared.keySet().stream(), current.forms().keySet().stream())
                    .filter(other -> other.section() == id.section()).map(ObjectId::toString).toList();
            throw reference.mistake("there is no " + id + Mistakes.suggestion(visible, id.toString())
                    + "; declare new ones under '" + id.section().field + "'");
        }
    }

    private void put(ObjectId id, YamlValue value, Desired desired) {
        Object before = current.forms().get(id);
        outcome.put(id, desired.form());
        String owner = current.owners().get(id);
        boolean foreign = before != null && id.section() != Section.USERS && id.section() != Section.NAMESPACES
                && !options.set().equals(owner);
        // A member would fail to apply the chart's manifest once its objects were another set's.
        boolean deployed = foreign && id.isDeclaredByTheChart(owner);
        boolean adopted = foreign && options.adopt() && !deployed;
        unowned += foreign && !adopted && !deployed ? 1 : 0;
        List<String> details = ExportedForm.differences(before, desired.form());
        if (desired.secretsDiffer() && before != null) {
            details.add("its credentials change");
        }
        boolean matches = details.isEmpty() && (before != null || SETTINGS.contains(id.section()));
        if (matches && !adopted) {
            unchanged++;
            return;
        }
        requireRightToChange(id);
        if (deployed) {
            throw value.mistake(id + " is declared by the Helm chart; change it there,"
                    + " and remove it from the files");
        }
        if (foreign && owner != null) {
            if (!adopted) {
                throw value.mistake(id + " belongs to the set '" + owner + "'; use --set=" + owner
                        + ", or take it over with --adopt");
            }
            details.add("taken over from the set '" + owner + "'");
        }
        if (before == null) {
            steps.add(new Step(id, ManifestAction.CREATE, details, id.section() != Section.USERS, desired.write()));
        } else if (matches) {
            steps.add(new Step(id, ManifestAction.ADOPT, details, true, () -> {}));
        } else {
            steps.add(new Step(id, ManifestAction.UPDATE, details, adopted, desired.write()));
        }
    }

    private void delete(ObjectId id, SectionMapper mapper) {
        requireRightToChange(id);
        mapper.obstacleToDeleting(caller, id).ifPresent(obstacle -> {
            throw mistake(id, obstacle);
        });
        if (id.section() == Section.NAMESPACES) {
            current.owners().forEach((other, set) -> {
                if (other.ns().equals(id.ns()) && !set.equals(options.set())
                        && !set.equals(ApplyOptions.DEPLOYMENT_SET)) {
                    throw mistake(id, id + " has objects of the set '" + set + "'; keep it in the files, as '" + id.ns()
                            + ": {}'");
                }
            });
        }
        List<String> details = ExportedForm.differences(outcome.remove(id), null);
        details.addAll(switch (id.section()) {
            case APPLICATIONS -> List.of("its tokens are revoked");
            case NAMESPACES ->
                List.of("everything in it goes, and its tokens are revoked; 'env delete --preview' lists it");
            case GIT -> List.of("its items stay");
            case SERVICES -> List.of("its instances stay");
            default -> List.<String>of();
        });
        steps.add(new Step(id, ManifestAction.DELETE, details, false, () -> mapper.delete(caller, id)));
        mapper.deletion(caller, id).ifPresent(this::requireConfirmed);
        if (declared.keySet().stream().noneMatch(
                other -> id.section().hasNamespace() ? other.ns().equals(id.ns()) : other.section() == id.section())) {
            addUnmentioned(id);
        }
    }

    /** Files that say nothing about a namespace, or about groups, may be only a part of the set, or another repository's. */
    private void addUnmentioned(ObjectId id) {
        boolean inNamespace = id.section().hasNamespace();
        String name = inNamespace ? id.ns() : "group:" + id.name();
        Deletion known = deletions.getOrDefault(name, new Deletion(name, List.of(), List.of(), List.of(), null, null));
        deletions.put(name,
                new Deletion(name, Stream.concat(known.removes().stream(), Stream.of(id.toString())).toList(),
                        known.instances(), known.tokens(),
                        "the files mention " + (inNamespace ? "nothing in this namespace" : "no group")
                                + ", so what the set '"
                                + options.set() + "' has there may be from other files",
                        known.restorableUntil()));
    }

    private void requireRightToChange(ObjectId id) {
        if (FOR_GLOBAL_ADMINS.contains(id.section()) && !caller.may(Role.ADMIN, AccessScope.EVERYWHERE)) {
            throw mistake(id, "access denied: only a global admin may change " + id);
        }
    }

    /** The caller's own groups are not known here, so every group counts. */
    private void requireNoLockout(ObjectId id) {
        if (id.section() == Section.GRANTS && !caller.may(Role.ADMIN, AccessScope.EVERYWHERE)
                && current.forms().get(id) instanceof List<?> grants && grants.contains(Role.ADMIN.label())) {
            Grantee holder = Grantee.parse(id.name());
            if (holder.kind() == Grantee.Kind.GROUP || holder.name().equals(caller.name())) {
                throw mistake(id, "--strict would delete " + id
                        + ", which may be your own access; declare them, or revoke them yourself");
            }
        }
    }

    /** Deleting a group or an application deletes its grants too, whoever gave them. */
    private void requireNoCascade(ObjectId id) {
        if (id.section() == Section.GRANTS && !obsolete.contains(id)) {
            ObjectId holder = ObjectId.of(Grantee.parse(id.name()));
            if (obsolete.contains(holder)) {
                throw mistake(holder,
                        holder + " has grants in "
                                + (current.forms().containsKey(id) ? "namespace " + id.ns() : "another namespace")
                                + " that this set did not create; revoke them first");
            }
        }
    }

    private boolean isGitOrReview(Step step) {
        return step.action != ManifestAction.DELETE
                && (step.id.section() == Section.GIT || RulesMapper.requiresReview(outcome.get(step.id)));
    }

    private void requireNotBoth(ObjectId id) {
        if (outcome.containsKey(id.sibling(Section.GIT))
                && RulesMapper.requiresReview(outcome.get(id.sibling(Section.PUBLISH_RULES)))) {
            throw mistake(id,
                    "namespace " + id.ns() + " cannot both follow Git and require review; protect the branch instead");
        }
    }

    private void requireRoom(Section section, int most) {
        long room = Math.max(0, most - current.all().stream().filter(id -> id.section() == section).count());
        steps.stream().filter(step -> step.id.section() == section && step.action == ManifestAction.CREATE).skip(room)
                .findFirst().ifPresent(step -> {
                    throw mistake(step.id, step.id + " exceeds the limit of " + most + " on a server");
                });
    }

    private void requireRoomForStores() {
        requireRoom(Section.SECRET_STORES, SecretStores.MAX_ALL_STORES);
        Map<String, Integer> counts = new HashMap<>();
        Stream.concat(current.all().stream(), declared.keySet().stream())
                .filter(id -> id.section() == Section.SECRET_STORES).distinct().forEach(id -> {
                    if (counts.merge(id.ns(), 1, Integer::sum) > SecretStores.MAX_STORES
                            && !current.all().contains(id)) {
                        throw mistake(id, id + " exceeds the limit of " + SecretStores.MAX_STORES + " in a namespace");
                    }
                });
    }

    private void requireRoomInGroups() {
        Map<Object, Integer> groups = new HashMap<>();
        outcome.keySet().forEach(id -> members(id).forEach(user -> groups.merge(user, 1, Integer::sum)));
        steps.forEach(step -> members(step.id).forEach(user -> {
            if (groups.getOrDefault(user, 0) > Groups.MAX_OF_A_USER) {
                throw mistake(step.id, "user " + user + " would be in more than " + Groups.MAX_OF_A_USER + " groups");
            }
        }));
    }

    private List<?> members(ObjectId id) {
        return outcome.get(id) instanceof Map<?, ?> form && form.get("members") instanceof List<?> users
                ? users
                : List.of();
    }

    private Mistake mistake(ObjectId id, String message) {
        YamlValue value = declared.get(id);
        return value == null ? new Mistake("prune", null, null, message) : value.mistake(message);
    }
}
