package dev.roster.console.access;

import dev.roster.api.security.Application;
import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Group;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Permission;
import dev.roster.api.security.User;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.gateway.ServerAwayException;
import dev.roster.console.layout.Shells;
import dev.roster.console.session.Rights;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one {@link OnboardingForm}. The API has no transaction for it, so each step only adds what is missing,
 * and reports its own outcome.
 */
final class Onboarding {
    private static final int MAX_ENVIRONMENTS = 20;
    private static final int MAX_SINGLE_OWNERS = 20;

    private final OnboardingForm form;
    private final Rights rights;
    private final Api api;
    private final @Nullable Api tokenIssuer;
    private boolean serverUnavailable;

    enum Outcome {
        CREATED, UPDATED, KEPT, FAILED, UNKNOWN, SKIPPED
    }

    /**
     * What became of a step.
     *
     * @param kind the end of its message key
     * @param detail the server's reason for a failure, otherwise empty
     */
    record Step(String kind, String name, Outcome outcome, String detail) {
        public boolean isDone() {
            return outcome == Outcome.CREATED || outcome == Outcome.UPDATED || outcome == Outcome.KEPT;
        }
    }

    /** What was done in a namespace, with the token if one was issued now. */
    record Result(String namespace, List<Step> steps, @Nullable IssuedToken issued) {}

    /** Without {@code tokenIssuer}, no tokens are issued. */
    Onboarding(OnboardingForm form, Rights rights, Api api, @Nullable Api tokenIssuer) {
        this.form = form;
        this.rights = rights;
        this.api = api;
        this.tokenIssuer = tokenIssuer;
    }

    /** Returns the first fault that can be found without changing anything. */
    Optional<Flaw> check() {
        if (form.name().isEmpty()) {
            return flaw("name", "name", "");
        }
        if (form.environments().isEmpty() || form.environments().size() > MAX_ENVIRONMENTS) {
            return flaw("others", "environments", MAX_ENVIRONMENTS);
        }
        for (String ns : form.environments()) {
            if (!Shells.isNamespace(ns)) {
                return Optional.of(new Flaw("others", "namespaces.invalid", ns));
            }
            if (!rights.may(Permission.ADMINISTER, ns)) {
                return flaw("others", "admin", ns);
            }
        }
        return checkName("name", "application:" + form.environments().getFirst() + ":" + form.name())
                .or(this::checkTeam).or(this::checkPassword);
    }

    /** The server judges a holder's name when its grants are read, but only if the name can be a path segment. */
    private Optional<Flaw> checkName(String field, String holder) {
        if (!holder.matches("[\\w:.-]{1,300}")) {
            return flaw(field, "characters", "");
        }
        try {
            Held.find(api, form.environments().getFirst(), holder);
            return Optional.empty();
        } catch (RefusedException e) {
            return Optional.of(new Flaw(field, null, Flaw.of(e, field).text()));
        }
    }

    private Optional<Flaw> checkTeam() {
        boolean hasGroup = !form.team().isEmpty();
        if (form.onCall() && form.owners().isEmpty()) {
            return flaw("team", "on-call", "");
        }
        if (form.owners().size() > MAX_SINGLE_OWNERS) {
            return flaw("members", "many", MAX_SINGLE_OWNERS);
        }
        if (rights.mayEverywhere(Permission.ADMINISTER)) {
            Set<String> unknown = new LinkedHashSet<>(form.members());
            api.all(ApiCall.get("/users"), User.class).forEach(user -> unknown.remove(user.name()));
            if (!unknown.isEmpty()) {
                return flaw("members", "users", String.join(", ", unknown));
            }
            // New members would also get all other rights of the group.
            if (group().filter(group -> !group.members().containsAll(form.members())).isPresent()) {
                return flaw("members", "group", form.team());
            }
        } else if (hasGroup && !form.members().isEmpty()) {
            return flaw("members", "global", "");
        }
        return form.owners().stream().flatMap(owner -> checkName(hasGroup ? "team" : "members", owner).stream())
                .findFirst();
    }

    private Optional<Flaw> checkPassword() {
        try {
            if (tokenIssuer != null) {
                tokenIssuer.tell(ApiCall.get("/identity"));
            }
            return Optional.empty();
        } catch (RefusedException e) {
            return Optional.of(TokenForm.flaw(e));
        }
    }

    private static Optional<Flaw> flaw(String field, String key, Object value) {
        return Optional.of(new Flaw(field, "onboarding.flaw." + key, value.toString()));
    }

    /** Creates the team's group, if there is one and the user may create groups. */
    List<Step> createGroup() {
        if (form.team().isEmpty() || !rights.mayEverywhere(Permission.ADMINISTER)) {
            return List.of();
        }
        return List.of(step("group", form.team(), true, () -> {
            if (group().isPresent()) {
                return Outcome.KEPT;
            }
            api.tell(ApiCall.put("/groups/{group}", form.team()).body(new GroupRequest(null, form.members(), 0L)));
            return Outcome.CREATED;
        }));
    }

    /** Sets the application up in a namespace. A group that could not be created gets no grants: it may be another's. */
    Result createIn(String ns, boolean groupExists) {
        Step account = step("account", form.name(), true, () -> createAccount(ns));
        List<Step> steps = new ArrayList<>(List.of(account));
        for (String owner : form.owners()) {
            steps.add(step(form.onCall() ? "on-call" : "owner", owner.substring(owner.indexOf(':') + 1),
                    account.isDone() && groupExists, () -> grant(ns, owner)));
        }
        AtomicReference<IssuedToken> issued = new AtomicReference<>();
        Api issuer = tokenIssuer;
        if (issuer != null) {
            steps.add(step("token", "", account.isDone(), () -> {
                if (ApplicationsController.tokens(api, ns, form.name()).stream()
                        .anyMatch(token -> !form.secrets() || token.secretNamespaces().contains(ns))) {
                    return Outcome.KEPT;
                }
                issued.set(TokenForm.of(form.name(), form.secrets()).issue(issuer, ns, form.name()));
                return Outcome.CREATED;
            }));
        }
        return new Result(ns, steps, issued.get());
    }

    private Optional<Group> group() {
        return GroupsController.find(api, form.team());
    }

    private Outcome createAccount(String ns) {
        Optional<Application> present = ApplicationsController.find(api, ns, form.name());
        Set<String> profiles = new LinkedHashSet<>(present.map(Application::profiles).orElse(List.of()));
        if (!profiles.addAll(form.profiles()) && present.isPresent()) {
            return Outcome.KEPT;
        }
        api.tell(ApiCall.put("/namespaces/{ns}/applications/{application}", ns, form.name())
                .body(new ApplicationRequest(List.copyOf(profiles))));
        return present.isPresent() ? Outcome.UPDATED : Outcome.CREATED;
    }

    private Outcome grant(String ns, String owner) {
        Held present = Held.find(api, ns, owner);
        Held wanted = present;
        for (Grant grant : form.grants()) {
            wanted = new Held(wanted.with(grant), present.revision());
        }
        if (wanted.equals(present)) {
            return Outcome.KEPT;
        }
        Held.replace(api, ns, owner, wanted.grants(), present.revision());
        return Outcome.CREATED;
    }

    /** No failure escapes, since an error page would lose the tokens that were issued before it. */
    private Step step(String kind, String name, boolean possible, Supplier<Outcome> action) {
        if (!possible || serverUnavailable) {
            return new Step(kind, name, Outcome.SKIPPED, "");
        }
        try {
            return new Step(kind, name, action.get(), "");
        } catch (RefusedException e) {
            serverUnavailable = e.status() >= 500;
            return new Step(kind, name, serverUnavailable ? Outcome.UNKNOWN : Outcome.FAILED, e.problem().detail());
        } catch (ServerAwayException e) {
            serverUnavailable = true;
            return new Step(kind, name, Outcome.UNKNOWN, "");
        }
    }
}
