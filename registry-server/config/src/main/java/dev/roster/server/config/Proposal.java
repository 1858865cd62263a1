package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Builds the transaction for a plan. Not thread-safe. */
final class Proposal {
    private final ChangePlan plan;
    private final List<ChangeDecision> decisions;
    /** A set, because changes in one namespace share the compare on its data key. */
    private final Set<Compare> compares;
    private final List<Operation> further = new ArrayList<>();

    Proposal(ChangePlan plan, List<ChangeDecision> decisions) {
        this.plan = plan;
        this.decisions = new ArrayList<>(decisions);
        this.compares = new LinkedHashSet<>(plan.compares());
        for (ChangeDecision decision : decisions) {
            compares.addAll(decision.state().unchanged());
            compares.addAll(decision.compares());
        }
    }

    List<ChangeDecision> decisions() {
        return decisions;
    }

    List<NamespaceName> namespaces() {
        return plan.changes().stream().map(change -> change.item().namespace()).distinct().toList();
    }

    List<Release> versions() {
        return decisions.stream().map(one -> new Release(one.state().item(), one.entry(), one.content())).toList();
    }

    void require(Compare compare) {
        compares.add(compare);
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
            if (plan.emergency() != null) {
                operations.add(Emergencies.put(decision.state().item(), decision.entry(), plan.emergency()));
            }
        }
        operations.addAll(plan.further().apply(decisions.stream().map(ChangeDecision::entry).toList()));
        operations.addAll(further);
        return operations;
    }
}
