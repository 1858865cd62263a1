package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the transaction for a plan. Not thread-safe. */
final class Proposal {
    private final ChangePlan plan;
    private final List<NamespaceName> namespaces;
    private final @Nullable Emergency emergency;
    private final List<ChangeDecision> decisions;
    /** A set, because changes in one namespace share the compare on its data key. */
    private final Set<Compare> compares;
    private final List<Operation> further = new ArrayList<>();

    /** @param emergency null unless the changes are to be reviewed afterwards */
    Proposal(ChangePlan plan, List<NamespaceName> namespaces, List<ChangeDecision> decisions,
            @Nullable Emergency emergency) {
        this.namespaces = namespaces;
        this.emergency = emergency;
        this.plan = plan;
        this.decisions = new ArrayList<>(decisions);
        this.compares = new LinkedHashSet<>(plan.compares());
        for (ChangeDecision decision : decisions) {
            compares.addAll(decision.state().unchanged());
            compares.addAll(decision.compares());
        }
    }

    ChangePlan plan() {
        return plan;
    }

    @Nullable
    Emergency emergency() {
        return emergency;
    }

    /** Notes the changes in the audit log. Call it just before they are proposed. */
    void note() {
        if (emergency != null) {
            emergency.note(namespaces().getFirst());
        }
        decisions.forEach(ChangeDecision::note);
    }

    List<ChangeDecision> decisions() {
        return decisions;
    }

    List<NamespaceName> namespaces() {
        return namespaces;
    }

    List<Release> versions() {
        return decisions.stream().map(ChangeDecision::outcome).toList();
    }

    void require(Compare compare) {
        compares.add(compare);
    }

    void add(Operation operation) {
        further.add(operation);
    }

    void add(Upstream.Pushed pushed) {
        decisions.replaceAll(decision -> decision
                .withComment(pushed.comment().apply(Objects.requireNonNullElse(decision.entry().comment(), ""))));
        compares.addAll(pushed.compares());
        further.addAll(pushed.operations());
    }

    List<Compare> compares() {
        return List.copyOf(compares);
    }

    List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        for (ChangeDecision decision : decisions) {
            operations.addAll(decision.state().next(decision.entry(), decision.content()));
            operations.addAll(decision.forgotten());
            Optional.ofNullable(decision.values()).map(ReferenceValues::store).ifPresent(operations::add);
            Optional.ofNullable(decision.marking()).ifPresent(operations::add);
            Optional.ofNullable(decision.stops()).map(FlagStops::store).ifPresent(operations::add);
            if (emergency != null) {
                operations.add(Emergencies.put(decision.state().item(), decision.entry(), emergency));
            }
        }
        operations.addAll(plan.further().apply(decisions.stream().map(ChangeDecision::entry).toList()));
        operations.addAll(further);
        return operations;
    }
}
