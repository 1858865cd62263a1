package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.WriteRules.Exemption;
import dev.roster.server.config.check.DocumentChecks;
import dev.roster.server.config.check.ItemKind;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies a namespace's default plan to one transaction: its changes are staged, and become gray releases that advance and end
 * together. Stopping or undoing a change never waits for a plan.
 */
final class DefaultPlan {

    private final ReadView view;
    private final ConfigView items;
    private final ChangePlan plan;
    private final PlannedReleases releases;

    private final boolean fromGit;
    private final Set<ItemKey> staged;

    DefaultPlan(ReadView view, ChangePlan plan, PlannedReleases releases, Instant now) {
        this.releases = releases;
        this.view = view;
        this.items = new ConfigView(view);
        this.plan = plan;

        this.fromGit = plan.exemption() == Exemption.GIT_COMMIT;
        List<ItemChange> testable = plan.changes().stream().filter(this::isTestable).toList();
        this.staged = plan.emergency() != null || plan.exemption() == Exemption.DUBBO_METADATA

                || isWayBack(testable, now)
                        ? Set.of()
                        : testable.stream().map(ItemChange::item).collect(Collectors.toSet());
        if (staged.size() > ChangePlan.MAX_CHANGES) {
            throw new InvalidArgumentException("changes", staged.size() + " changed items", "at most "
                    + ChangePlan.MAX_CHANGES
                    + " under the default plan. Split the change, or ask an admin to remove the plan meanwhile");
        }
    }

    boolean stages(ItemChange change) {
        return staged.contains(change.item());
    }

    /** Returns whether a change aborts the item's running release. Another edit would lose that change unnoticed. */
    boolean supersedes(ItemChange change) {
        return (fromGit || plan.emergency() != null || (change.reverts() && !stages(change))
                || change instanceof ItemChange.Delete) && rollingOut(change.item()).isPresent();
    }

    private Optional<PendingChange> rollingOut(ItemKey item) {
        return PendingChange.find(view, item).filter(pending -> pending.isRollingOut(view));
    }

    private List<RolloutPolicy.Step> steps(ItemKey item) {
        return RolloutPolicy.of(view, item.namespace()).defaultSteps();
    }

    /** Returns the document that stands in for an item that some clients have and others do not. */
    static Optional<String> emptyDocument(ItemKey item, DocumentFormat format) {
        return DocumentChecks.kindOf(item.name().value()).map(ItemKind::emptyDocument).orElseGet(
                () -> Optional.of("")
                        .filter(_ -> format == DocumentFormat.YAML || format == DocumentFormat.PROPERTIES));
    }

    private boolean isTestable(ItemChange change) {
        ItemKey item = change.item();
        if (steps(item).isEmpty()
                || !DocumentChecks.kindOf(item.name().value()).map(ItemKind::followsDefaultPlan).orElse(true)) {
            return false;
        }
        Release current = items.findRelease(item).orElse(null);
        if (!(change instanceof ItemChange.Publish(var _, var document, var _))) {
            return current != null && ((change instanceof ItemChange.Delete && !isEmpty(current))
                    || (change instanceof ItemChange.RollBack back && wasNeverPromoted(item, back.toVersion())));
        }
        // An application that is yet to start needs its new item at once.
        return current == null
                ? emptyDocument(item, document.format()).isPresent() && releases.hasClients(item)
                : !onlyDisablesFlags(current, document);
    }

    static boolean isEmpty(Release release) {
        return emptyDocument(release.item(), release.entry().format()).equals(Optional.of(release.content()));
    }

    private boolean wasNeverPromoted(ItemKey item, long version) {
        return items.findVersion(item, version).filter(one -> one.entry().action() == ReleaseEntry.Action.STAGED)
                .isPresent()
                && new ItemHistory(items, item).publicationOf(version).isEmpty();
    }

    /** Also true for a text that changes nothing. */
    private static boolean onlyDisablesFlags(Release current, Publication next) {
        KilledFlags flags = KilledFlags.of(current.item().name().value());
        Map<String, Boolean> after = flags.states(next.content());
        List<String> disabled = flags.states(current.content()).entrySet().stream()
                .filter(flag -> flag.getValue() && !after.getOrDefault(flag.getKey(), true)).map(Map.Entry::getKey)
                .toList();
        return current.entry().format() == next.format() && next.content()
                .equals(disabled.isEmpty() ? current.content() : flags.disable(current.content(), disabled));
    }

    /** A request that only deletes is how a creation is undone, and how space is freed. */
    private boolean isWayBack(List<ItemChange> changes, Instant now) {
        return changes.stream().allMatch(change -> !fromGit && change instanceof ItemChange.Delete)
                || new TextRevert(items, now).matches(changes);
    }

    /** Adds what starts the gray releases, and what aborts the superseded ones together with their groups. */
    void complete(Proposal proposal) {
        abortSuperseded(proposal);
        String group = null;
        for (ChangeDecision decision : proposal.decisions()) {
            ItemKey item = decision.state().item();
            if (staged.contains(item)) {
                long version = decision.entry().version();
                group = group == null ? item + "/" + version : group;
                PendingChange change = new PendingChange(item, group, version,
                        decision.requested() == ReleaseEntry.Action.DELETED);
                ReleaseEntry current = decision.state().current();
                proposal.add(change.store());
                proposal.add(releases.start(change, decision.entry(), current == null ? version - 1 : current.version(),
                        steps(item)));
            } else if (decision.state().staged() != null && plan.exemption() != Exemption.STOP) {
                PendingChange.find(view, item)
                        .ifPresent(_ -> proposal.add(new Operation.DeleteKeys(PendingChange.key(item))));
            }
        }
    }

    private void abortSuperseded(Proposal proposal) {
        Set<String> groups = plan.changes().stream().filter(this::supersedes)
                .flatMap(change -> rollingOut(change.item()).stream()).map(PendingChange::group)
                .collect(Collectors.toSet());
        if (groups.isEmpty()) {
            return;
        }
        // A group is always written as a whole, so the compare on the changed item's mark covers the others.
        proposal.namespaces().stream().flatMap(namespace -> PendingChange.all(view, namespace).stream())
                .filter(one -> groups.contains(one.group()) && one.isRollingOut(view)).forEach(one -> {
                    releases.archiveAborted(view, one.item(), proposal.decisions().getFirst().entry())
                            .forEach(proposal::add);
                    if (!staged.contains(one.item())) {
                        proposal.add(new Operation.DeleteKeys(GrayMark.of(one.item())));
                    }
                });
    }
}
