package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static dev.roster.server.config.model.ConfigCenter.EDITORS;
import static dev.roster.server.config.model.ConfigCenter.NAMESPACES;
import static dev.roster.server.config.model.ConfigCenter.ON_CALL;
import static dev.roster.server.config.model.ConfigCenter.PROD;
import static dev.roster.server.config.model.ConfigCenter.REPO;
import static dev.roster.server.config.model.ConfigCenter.STAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.flags.FlagStateRequest;
import dev.roster.internal.CipherMask;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.Emergency;
import dev.roster.server.config.GitOverrides;
import dev.roster.server.config.HistoryPolicies;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.apollo.NamespaceText;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.config.changeset.ChangeSetException;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.config.git.GitFiles;
import dev.roster.server.config.gray.GrayException;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.config.nacos.NacosPublisher;
import dev.roster.server.config.promotion.Promoted;
import dev.roster.server.config.promotion.Route;
import dev.roster.server.config.promotion.Selection;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.transfer.ApolloName;
import dev.roster.server.config.transfer.ConfigExports;
import dev.roster.server.config.transfer.ImportException;
import dev.roster.server.config.transfer.ImportOptions;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.config.undo.UndoOptions;
import dev.roster.server.config.undo.Undone;
import dev.roster.server.history.Decision.Kind;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Role;
import dev.roster.server.security.Tokens;
import dev.roster.server.security.UserName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Does random things to a configuration center, and checks the model after each. */
final class RandomChanges {

    private final Random random;
    private final ConfigCenter center;
    private final ChangeModel model;
    private final RandomTexts texts;
    private final Map<String, Integer> accepted;
    private final List<Step> steps = new ArrayList<>();
    private final Deque<String> trace = new ArrayDeque<>();
    private final DecisionModel decisions;
    private final List<Saved> backups = new ArrayList<>();
    private final List<Tokens.Issued> tokens = new ArrayList<>();
    private final Map<String, Credentials> guests = new TreeMap<>();
    private boolean overwrote;
    private boolean mayEnable;

    private record Saved(byte[] backup, ChangeModel.State model) {}

    private record Step(String name, BiConsumer<Caller, ItemKey> action) {}

    /** @param accepted counts the steps of each kind that were not rejected */
    RandomChanges(Random random, ConfigCenter center, Map<String, Integer> accepted) {
        this.random = random;
        this.center = center;
        this.accepted = accepted;
        this.model = new ChangeModel(center);
        this.decisions = new DecisionModel(center);
        this.texts = new RandomTexts(random, center, model);
        commit();
        model.check(false);
        backups.add(new Saved(center.backup(), model.save()));
        for (String version : List.of("1", "2", "3")) {
            new ServiceCatalog(center.store, center.local.clock, random).register(ADMIN,
                    new InstanceKey(DecisionModel.SERVICE, new InstanceId(version)),
                    new Registration(new Endpoint("127.0.0.1", 1, false, Map.of()), Duration.ofDays(1),
                            InstanceStatus.UP, new Traits(null, null, version, List.of(), 1, Map.of()), List.of()));
        }
        add(22, "publish", (user, item) -> {
            mayEnable = true;
            apply(user, change(user, item), reason(user));
        });
        add(5, "roll back", this::rollBack);
        add(4, "delete", (user, item) -> apply(user, new ItemChange.Delete(item, version(item), null), reason(user)));
        add(4, "undelete",
                (user, item) -> apply(user, new ItemChange.Undelete(item, version(item), null), reason(user)));
        add(12, "draft", this::draft);
        add(16, "advance a change set", this::advance);
        add(4, "start a gray release", this::startGray);
        add(8, "end a gray release", this::endGray);
        add(3, "promote", this::promote);
        add(3, "import", this::importOrCopy);
        add(4, "revert", this::revert);
        add(4, "restore to a time", this::restoreToATime);
        add(4, "switch a flag", this::switchFlag);
        add(2, "Nacos", (user, item) -> center.nacos.publish(user, item.namespace(), new NacosPublisher.Edit(
                new NacosName(NacosName.DEFAULT_GROUP, "orders-eu.properties"),
                texts.next(user, item(item.namespace(), "orders-eu")).content(), "", "", "")));
        add(2, "Apollo", this::apollo);
        add(2, "Git commit", (_, _) -> commit());
        add(1, "history policy", (_, item) -> {
            HistoryPolicies policies = new HistoryPolicies(center.store);
            var _ = policies.set(ADMIN, item.namespace(), policies.get(ADMIN, item.namespace()).number(),
                    new HistoryPolicies.HistoryPolicy(pick(List.of(2, 2, 3, 30)),
                            random.nextBoolean() ? Duration.ofDays(90) : null, 0));
        });
        add(1, "key rotation", (_, item) -> center.rotation.rotate(ADMIN, item.namespace()));
        add(4, "jobs", (_, _) -> {
            center.rotation.round();
            mayEnable = true;
            center.schedule.round();
        });
        add(2, "clock jump", (_, _) -> center.local.clock
                .advance(pick(List.of(Duration.ofHours(2), Duration.ofHours(2), Duration.ofDays(100),
                        Duration.ofMinutes(-5)))));
        add(1, "replace a user", (_, _) -> replace(pick(EDITORS)));
        add(6, "act on a canary", this::actOnCanary);
        add(2, "issue or revoke a token", (_, _) -> issueOrRevoke());
        add(3, "admit or shut out a user", (_, _) -> admitOrShutOut());
        add(1, "review rules", (_, _) -> decisions.require(new NamespaceRules(center.store).set(ADMIN, PROD,
                NamespaceRules.read(center.store.view(), PROD).number(),
                new NamespaceRules.ReviewRules(true, 1, false, 0))));
        add(2, "backup", (_, _) -> backups.add(new Saved(center.backup(), model.save())));
        add(3, "restore a backup", (_, _) -> restoreBackup());
    }

    private void add(int weight, String name, BiConsumer<Caller, ItemKey> action) {
        steps.addAll(Collections.nCopies(weight, new Step(name, action)));
        accepted.putIfAbsent(name, 0);
    }

    void step() {
        center.local.clock.advance(Duration.ofSeconds(10));
        Step step = pick(steps);
        Caller user = random.nextInt(3) == 0 ? pick(List.of(ADMIN, ADMIN, ON_CALL)) : pick(EDITORS);
        ItemKey item = item(random.nextInt(12) == 0 ? REPO : pick(List.of(STAGE, PROD)), pick(ChangeModel.ITEMS));
        overwrote = false;
        mayEnable = false;
        try {
            Object outcome = AuditContext.during(new AuditContext.Act(user, step.name, Map.of(), null),
                    () -> outcome(() -> {
                        step.action.accept(user, item);
                        return "done";
                    }));
            accepted.merge(step.name, outcome instanceof Rejected ? 0 : 1, Integer::sum);
            trace.add(step.name + " by " + user.name() + " of " + item + ": " + outcome);
            center.canaryDriver.round();
            model.check(overwrote);
            decisions.check(mayEnable);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(e + "\nin " + step.name + " by " + user.name() + " of " + item + ", after\n"
                    + String.join("\n", trace), e);
        }
        if (trace.size() > 15) {
            trace.pop();
        }
    }

    private record Rejected(String why) {}

    private static Object outcome(Supplier<Object> call) {
        try {
            return call.get();
        } catch (ConfigException | ChangeSetException | GrayException | AccessException | InvalidArgumentException
                | ImportException | SecretException | ProblemException e) {
            return new Rejected(e.toString());
        }
    }

    private static void previewed(Supplier<Object> preview, Supplier<Object> result) {
        Object expected = outcome(preview);
        Object actual = outcome(result);
        assertThat(actual).as("the result, against its preview").isEqualTo(expected);
        reject(actual instanceof Rejected, actual);
    }

    private static void reject(boolean rejected, Object why) {
        if (rejected) {
            throw new InvalidArgumentException("step", why, "another state");
        }
    }

    private ItemChange change(Caller user, ItemKey item) {
        return new ItemChange.Publish(item, texts.next(user, item), center.view().findRelease(item)
                .<Expectation>map(current -> new Expectation.Version(current.entry().version()))
                .orElseGet(Expectation.Absent::new));
    }

    private void apply(Caller user, ItemChange change, @Nullable String reason) {
        ItemKey item = change.item();
        Emergency emergency = change instanceof ItemChange.RollBack
                ? Emergency.toUndo(user, item.namespace(), List.of(item.place()), reason)
                : Emergency.of(user, item.namespace(), reason, 0);
        previewed(() -> shown(center.releases.preview(user, List.of(change), emergency).getFirst()),
                () -> shown(center.releases.apply(user, List.of(change), emergency).getFirst().release()));
    }

    private String shown(Release release) {
        return release.entry().version() + " " + SecretText.mask(release.content()) + center.plain(release);
    }

    private void rollBack(Caller user, ItemKey item) {
        long target = pick(center.view().history(item, Long.MAX_VALUE, 5).versions()).version();
        List<String> before = passwords(item);
        keepingFlagsOff(true, item.namespace(),
                () -> apply(user, new ItemChange.RollBack(item, version(item), target, null), reason(user)));
        assertThat(passwords(item)).as("the current secrets").containsAll(before);
        model.choose(center.view().getRelease(item));
    }

    private List<String> passwords(ItemKey item) {
        return center.view().findRelease(item).stream()
                .flatMap(release -> Pattern.compile("pw-[0-9]+-x").matcher(center.plain(release)).results()
                        .map(MatchResult::group).filter(password -> !release.content().contains(password)))
                .toList();
    }

    private void actOnCanary(Caller user, ItemKey item) {
        CanaryAction action = pick(List.of(CanaryAction.values()));
        String version = center.canaries.get(ADMIN, DecisionModel.SERVICE).version();
        center.canaries.act(user, DecisionModel.SERVICE, new CanaryActionRequest(action, version, reason(user)));
        decisions.decided(version, switch (action) {
            case RESTART -> Kind.STARTED;
            case ADVANCE -> Kind.ADVANCED;
            case PAUSE -> Kind.PAUSED;
            case RESUME -> Kind.RESUMED;
            case PROMOTE -> Kind.PROMOTED;
            case ROLL_BACK -> Kind.ROLLED_BACK;
        }, user);
    }

    private void issueOrRevoke() {
        if (tokens.size() < 3) {
            tokens.add(
                    center.tokens.issue(new Caller(ADMIN.name(), Role.ADMIN, Caller.Means.PASSWORD, "127.0.0.1", null),
                            "A job", Role.READER, null));
        } else {
            Tokens.Issued revoked = tokens.remove(random.nextInt(tokens.size()));
            center.tokens.revoke(ADMIN, revoked.token().id());
            decisions.admits(new Credentials.Bearer(revoked.secret()), false);
        }
    }

    /** A guest is an admin, who later gets another password, is deleted, or is demoted and blocked. */
    private void admitOrShutOut() {
        if (guests.size() < 2) {
            setPassword("guest-" + random.nextInt(Integer.MAX_VALUE));
            return;
        }
        String name = pick(List.copyOf(guests.keySet()));
        decisions.admits(guests.remove(name), false);
        switch (random.nextInt(3)) {
            case 0 -> setPassword(name);
            case 1 -> center.users.delete(ADMIN, new UserName(name));
            default -> {
                var _ = center.users.put(ADMIN, new UserName(name), Role.NONE, null);
                center.blocks.block(ADMIN, name, null);
            }
        }
    }

    private void setPassword(String guest) {
        String password = "a long password " + random.nextLong();
        var _ = center.users.put(ADMIN, new UserName(guest), Role.ADMIN, password);
        guests.put(guest, new Credentials.Password(guest, password));
        decisions.admits(guests.get(guest), true);
    }

    void finish() {
        decisions.checkAccessAndHistory();
    }

    private void draft(Caller user, ItemKey item) {
        List<ChangeSet> open = pending(item).stream().filter(set -> set.status() == Status.OPEN).toList();
        ChangeSet set = open.isEmpty()
                ? center.sets.create(user, item.namespace(), new ChangeSet.About("Draft", null))
                : pick(open);
        ItemKey drafted = set.drafts().isEmpty() || random.nextInt(4) == 0
                ? item
                : new ItemKey(item.namespace(), pick(set.drafts()).item());
        // Colleagues often work on one draft, and then only the last of them is named in it.
        for (Caller author : random.nextBoolean() ? List.of(user) : List.of(user, pick(EDITORS), user)) {
            set = center.sets.saveDraft(author, set.key(), set.number(), change(author, drafted));
            model.wrote(set.key(), author);
        }
    }

    private List<ChangeSet> pending(ItemKey item) {
        return center.sets.pending(ADMIN, item.namespace());
    }

    private void advance(Caller user, ItemKey item) {
        ChangeSet set = pick(pending(item));
        ChangeSetKey key = set.key();
        int choice = random.nextInt(10);
        if (choice == 0 || pending(item).size() > 4) {
            var _ = center.reviews.abandon(user, key, set.number());
            decisions.decided(key, Kind.ABANDONED, user);
        } else if (choice == 1) {
            var _ = center.reviews.comment(user, key, "Why?");
            decisions.decided(key, Kind.COMMENTED, user);
        } else if (set.status() == Status.OPEN && choice < 8 && item.namespace().equals(PROD)) {
            var _ = center.reviews.request(user, key, set.number());
        } else if (set.status() == Status.IN_REVIEW && choice < 9) {
            var _ = center.reviews.approve(user, key, set.number(), null);
            model.approved(key, user);
            decisions.decided(key, Kind.APPROVED, user);
        } else if (choice < 4) {
            var _ = center.publisher.schedule(user, key, set.number(), center.local.clock.instant().plusSeconds(300));
            decisions.decided(key, Kind.SCHEDULED, user);
        } else {
            mayEnable = true;
            var _ = center.publisher.publish(user, key, set.number(), Set.of(), reason(user));
        }
    }

    private void startGray(Caller user, ItemKey item) {
        var plan = new GrayRelease.GrayPlan(
                List.of(new GrayStep(Set.of(), List.of(), Map.of(), 10, Duration.ofHours(1))), false, 0, 0, 0);
        if (item.namespace().equals(PROD)) {
            ChangeSet set = pick(pending(item).stream().filter(one -> one.status() == Status.APPROVED).toList());
            var _ = center.grays.start(user, new ItemKey(PROD, set.drafts().getFirst().item()), null, set.key(), plan);
        } else {
            var _ = center.grays.start(user, item, version(item), texts.staged(user, item), plan);
        }
    }

    private void endGray(Caller user, ItemKey item) {
        GrayRelease gray = pick(center.grays.active(ADMIN, item.namespace()));
        mayEnable = random.nextBoolean();
        decisions.ended(mayEnable
                ? center.grays.promote(user, gray.item(), gray.version(), gray.number(), null)
                : center.grays.abort(user, gray.item(), gray.version(), gray.number(), reason(user)));
    }

    private void promote(Caller user, ItemKey item) {
        Route route = new Route(STAGE, PROD, null);
        Selection selection = new Selection(center.local.revision(), List.of(), List.of(item.name()));
        previewed(() -> center.promotions.preview(user, route, selection).drafts().stream().map(Promoted.Draft::after)
                .toList(), () -> {
                    ChangeSet set = Objects.requireNonNull(center.promotions
                            .promote(user, route, selection, new ChangeSet.About("Promote", null)).changeSet());
                    model.wrote(set.key(), user);
                    String draft = center.sets.getDraft(ADMIN, set.key(), item.name()).content();
                    String current = center.view().findRelease(new ItemKey(PROD, item.name())).map(Release::content)
                            .orElse("");
                    assertThat(enabledFlags(item.name().value(), current, Objects.requireNonNullElse(draft, "")))
                            .isEmpty();
                    return Collections.singletonList(draft == null ? null : CipherMask.maskAfter(current, draft));
                });
    }

    private void importOrCopy(Caller user, ItemKey item) {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        NamespaceName from = pick(NAMESPACES);
        try {
            new ConfigExports(center.store, new GitFiles()).begin(ADMIN, from).writeTo(archive);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean copies = random.nextBoolean();
        overwrote = random.nextInt(8) == 0;
        ImportOptions options = ImportOptions.DEFAULT.skippingMalformed()
                .with(overwrote ? ImportOptions.ConflictChoice.OVERWRITE : ImportOptions.ConflictChoice.NEW_VERSION);
        Function<ImportOptions, Object> run = how -> (copies
                ? center.imports.copy(user, from, STAGE, how, (_, _, _) -> {})
                : center.imports.run(user, STAGE, archive.toByteArray(), how, (_, _, _) -> {}))
                .items().stream().map(one -> one.entry() + " " + one.outcome() + " " + one.flaw()).toList();
        previewed(() -> run.apply(options.asPreview()), () -> run.apply(options));
    }

    private void revert(Caller user, ItemKey item) {
        ChangeSet set = pick(
                center.sets.list(ADMIN, item.namespace(), one -> !one.published().isEmpty(), 3, null).sets());
        undo(user, item.namespace(), options -> center.undos.revert(user, set.key(), options));
    }

    private void restoreToATime(Caller user, ItemKey item) {
        Instant time = center.local.clock.instant().minusSeconds(random.nextInt(2_000));
        String application = random.nextBoolean() ? "orders" : null;
        undo(user, item.namespace(),
                options -> center.undos.restore(user, item.namespace(), application, time, options));
    }

    private void undo(Caller user, NamespaceName namespace, Function<UndoOptions, Undone> undo) {
        UndoOptions.Resolution conflicts = pick(List.of(UndoOptions.Resolution.values()));
        boolean secrets = random.nextInt(4) == 0;
        String reason = reason(user);
        // An undo that is already waiting for review is returned as it is, with its approvals.
        List<ChangeSetKey> waiting = center.sets.pending(ADMIN, namespace).stream().map(ChangeSet::key).toList();
        Function<Boolean, Object> run = preview -> {
            Undone undone = undo.apply(new UndoOptions(preview, null, conflicts, secrets, false, null, reason));
            Optional.ofNullable(undone.changeSet()).map(id -> new ChangeSetKey(namespace, id))
                    .filter(key -> !waiting.contains(key)).ifPresent(key -> model.wrote(key, user));
            return List.of(undone.review(), undone.conflicts(), undone.kept(), undone.changes().stream()
                    .map(one -> one.item() + " " + one.version() + " " + SecretText.mask(String.valueOf(one.after())))
                    .toList());
        };
        keepingFlagsOff(true, namespace, () -> previewed(() -> run.apply(true), () -> run.apply(false)));
    }

    private void keepingFlagsOff(boolean checked, NamespaceName namespace, Runnable action) {
        String before = flagText(namespace);
        action.run();
        if (checked) {
            assertThat(enabledFlags("roster.flags.orders", before, flagText(namespace))).as("enabled flags")
                    .isEmpty();
        }
    }

    private static List<String> enabledFlags(String item, String current, String next) {
        Map<String, Boolean> before = KilledFlags.of(item).states(current);
        return KilledFlags.of(item).states(next).entrySet().stream()
                .filter(flag -> flag.getValue() && !before.getOrDefault(flag.getKey(), true)).map(Map.Entry::getKey)
                .toList();
    }

    private String flagText(NamespaceName namespace) {
        return center.view().findRelease(item(namespace, "roster.flags.orders")).map(Release::content).orElse("");
    }

    private void switchFlag(Caller user, ItemKey item) {
        boolean enabled = random.nextInt(3) == 0;
        boolean mustWork = !enabled && !flagText(item.namespace()).isEmpty() && !EDITORS.contains(user);
        Object outcome = outcome(() -> center.flags.set(user, item.namespace(), "orders", "a",
                new FlagStateRequest(enabled, mustWork ? "Incident" : reason(user))));
        if (mustWork) {
            assertThat(outcome).as("the kill switch").isNotInstanceOf(Rejected.class);
            assertThat(KilledFlags.of("roster.flags.orders").states(flagText(item.namespace()))).containsEntry("a",
                    false);
        }
        reject(outcome instanceof Rejected, outcome);
        mayEnable = enabled;
        if (!enabled && KilledFlags.of(DecisionModel.FLAGS).states(flagText(item.namespace())).containsKey("a")) {
            decisions.killed(item.namespace());
        }
    }

    private void apollo(Caller user, ItemKey item) {
        ApolloName name = new ApolloName("orders", "eu", ApolloName.DEFAULT_NAMESPACE, false);
        if (random.nextBoolean()) {
            center.apollo.edit(user, name,
                    text -> text.with(new NamespaceText.Entry("limit", "" + random.nextInt(99), "")));
            model.wrote(center.apollo.get(user, Role.EDITOR, name).copy().orElseThrow().set().key(), user);
        } else {
            var _ = center.apolloReleases.publish(user, center.apollo.get(user, Role.EDITOR, name), "Release");
        }
    }

    private void commit() {
        // A commit asks for it only by changing the flag.
        mayEnable = !backups.isEmpty() && !KilledFlags.of(DecisionModel.FLAGS)
                .states(Objects.requireNonNullElse(center.host.read(DecisionModel.FLAGS + ".json"), ""))
                .getOrDefault("a", true);
        var _ = center.host
                .commit(Map.of("orders.yml", texts.fresh("orders", random.nextBoolean()), "roster.flags.orders.json",
                        texts.fresh("roster.flags.orders", false)));
        List<String> overridden = GitOverrides.read(center.store.view(), REPO).of(new ItemName("roster.flags.orders"));
        center.fetcher.fetch(ADMIN, REPO, center.host.head());
        overridden.forEach(flag -> assertThat(KilledFlags.of("roster.flags.orders").states(flagText(REPO)))
                .containsEntry(flag, false));
    }

    private void replace(Caller user) {
        var _ = center.users.delete(ADMIN, new UserName(user.name()));
        model.deleted(user);
        center.createUser(user);
    }

    private void restoreBackup() {
        Saved saved = pick(backups.subList(Math.max(0, backups.size() - 4), backups.size()));
        center.restore(saved.backup);
        model.restore(saved.model);
        decisions.check(false);
        decisions.checkAccessAndHistory();
        List<Object> restored = published();
        center.local.clock.advance(Duration.ofMinutes(10));
        center.schedule.round();
        assertThat(published()).as("what the schedules of a backup publish").isEqualTo(restored);
    }

    private List<Object> published() {
        return NAMESPACES.stream().flatMap(namespace -> ChangeModel.ITEMS.stream()
                .<Object>map(name -> center.view().findLast(item(namespace, name)))).toList();
    }

    private @Nullable String reason(Caller user) {
        return !EDITORS.contains(user) && random.nextInt(4) > 0 ? "Incident" : null;
    }

    private @Nullable Long version(ItemKey item) {
        return center.view().findLast(item).map(ReleaseEntry::version).orElse(null);
    }

    private static ItemKey item(NamespaceName namespace, String name) {
        return new ItemKey(namespace, new ItemName(name));
    }

    private <T> T pick(List<T> choices) {
        reject(choices.isEmpty(), "nothing to choose");
        return choices.get(random.nextInt(choices.size()));
    }
}
