package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static dev.roster.server.config.model.ConfigCenter.EDITORS;
import static dev.roster.server.config.model.ConfigCenter.NAMESPACES;
import static dev.roster.server.config.model.ConfigCenter.ON_CALL;
import static dev.roster.server.config.model.ConfigCenter.PROD;
import static dev.roster.server.config.model.ConfigCenter.REPO;
import static dev.roster.server.config.model.ConfigCenter.STAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.flags.FlagStateRequest;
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
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.apollo.NamespaceText;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.config.changeset.ChangeSetException;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.check.KilledFlags;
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
import dev.roster.server.security.AccessException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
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
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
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
    private byte[] backup;
    private ChangeModel.State saved;
    private boolean overwrote;

    private record Step(String name, BiConsumer<Caller, ItemKey> action) {}

    /** @param accepted counts the steps of each kind that were not rejected */
    RandomChanges(Random random, ConfigCenter center, Map<String, Integer> accepted) {
        this.random = random;
        this.center = center;
        this.accepted = accepted;
        this.model = new ChangeModel(center);
        this.texts = new RandomTexts(random, center, model);
        commit();
        model.check(false);
        this.backup = center.backup();
        this.saved = model.save();
        add(22, "publish", (user, item) -> apply(user, change(user, item), reason(user)));
        add(5, "roll back", this::rollBack);
        add(2, "delete", (user, item) -> apply(user, new ItemChange.Delete(item, version(item), null), reason(user)));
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
        add(1, "Git commit", (_, _) -> commit());
        add(1, "history policy", (_, item) -> {
            HistoryPolicies policies = new HistoryPolicies(center.store);
            var _ = policies.set(ADMIN, item.namespace(), policies.get(ADMIN, item.namespace()).number(),
                    new HistoryPolicies.HistoryPolicy(pick(List.of(2, 2, 3, 30)),
                            random.nextBoolean() ? Duration.ofDays(90) : null, 0));
        });
        add(1, "key rotation", (_, item) -> center.rotation.rotate(ADMIN, item.namespace()));
        add(4, "jobs", (_, _) -> {
            center.rotation.round();
            center.schedule.round();
        });
        add(2, "clock jump", (_, _) -> center.local.clock
                .advance(pick(List.of(Duration.ofHours(2), Duration.ofHours(2), Duration.ofDays(100),
                        Duration.ofMinutes(-5)))));
        add(1, "replace a user", (_, _) -> replace(pick(EDITORS)));
        add(1, "backup", (_, _) -> {
            backup = center.backup();
            saved = model.save();
        });
        add(1, "restore a backup", (_, _) -> restoreBackup());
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
        try {
            Object outcome = AuditContext.during(new AuditContext.Act(user, step.name, Map.of(), null),
                    () -> outcome(() -> {
                        step.action.accept(user, item);
                        return "done";
                    }));
            accepted.merge(step.name, outcome instanceof Rejected ? 0 : 1, Integer::sum);
            trace.add(step.name + " by " + user.name() + " of " + item + ": " + outcome);
            model.check(overwrote);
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
                | ImportException | SecretException e) {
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
        keepingFlagsOff(user.equals(ON_CALL), item.namespace(),
                () -> apply(user, new ItemChange.RollBack(item, version(item), target, null), reason(user)));
        model.choose(center.view().getRelease(item));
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
        } else if (set.status() == Status.OPEN && choice < 8 && item.namespace().equals(PROD)) {
            var _ = center.reviews.request(user, key, set.number());
        } else if (set.status() == Status.IN_REVIEW && choice < 9) {
            var _ = center.reviews.approve(user, key, set.number(), null);
            model.approved(key, user);
        } else if (choice < 4) {
            var _ = center.publisher.schedule(user, key, set.number(), center.local.clock.instant().plusSeconds(300));
        } else {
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
        var _ = random.nextBoolean()
                ? center.grays.promote(user, gray.item(), gray.version(), gray.number(), null)
                : center.grays.abort(user, gray.item(), gray.version(), gray.number(), reason(user));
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
                    return Collections.singletonList(draft == null ? null : SecretText.mask(draft));
                });
    }

    private void importOrCopy(Caller user, ItemKey item) {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        NamespaceName from = pick(NAMESPACES);
        try {
            new ConfigExports(center.store).begin(ADMIN, from).writeTo(archive);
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
        keepingFlagsOff(true, STAGE, () -> keepingFlagsOff(true, PROD,
                () -> keepingFlagsOff(true, REPO, () -> center.restore(backup))));
        model.restore(saved);
        List<Object> restored = published();
        center.schedule.round();
        assertThat(published()).as("what the schedules of a backup publish at once").isEqualTo(restored);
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
