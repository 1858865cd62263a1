package dev.roster.server.manifest;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.manifest.SectionMapper.Desired;
import dev.roster.server.security.Caller;
import java.util.List;
import java.util.Optional;

/** The rollout policy of a namespace. */
record RolloutPolicyMapper(NamespaceRules rules) implements SectionMapper {

    @Override
    public Optional<Object> find(Caller caller, ObjectId id) {
        return NamespaceMappers.unlessDefault(form(rules.rolloutPolicy(caller, id.namespace())));
    }

    @Override
    public Desired read(Caller caller, ObjectId id, YamlValue value, SectionMapper.Context context) {
        value.allowOnly("automaticUndo", "minRequests", "waitForCapacity", "manualPromotion", "deadline",
                "defaultSteps", "query", "dataQuery");
        RolloutPolicy wanted = new RolloutPolicy(value.get("automaticUndo", YamlValue::flag, false),
                value.get("minRequests", YamlValue::integer, 0), value.get("waitForCapacity", YamlValue::flag, false),
                value.get("manualPromotion", YamlValue::flag, false),
                value.get("deadline", YamlValue::duration, RolloutPolicy.DEFAULT.deadline()),
                value.get("defaultSteps", YamlValue::items, List.<YamlValue>of()).stream()
                        .map(RolloutPolicyMapper::step).toList(),
                value.get("query", YamlValue::text, ""), value.get("dataQuery", YamlValue::text, ""), 0);
        return new Desired(form(wanted), () -> set(caller, id.namespace(), wanted));
    }

    private static RolloutPolicy.Step step(YamlValue value) {
        value.allowOnly("percentage", "bake");
        return new RolloutPolicy.Step(value.get("percentage", YamlValue::integer, 0),
                value.get("bake", YamlValue::duration, RolloutPolicy.Step.DEFAULT_BAKE));
    }

    @Override
    public void delete(Caller caller, ObjectId id) {
        set(caller, id.namespace(), RolloutPolicy.DEFAULT);
    }

    private void set(Caller caller, NamespaceName namespace, RolloutPolicy wanted) {
        rules.set(caller, namespace, rules.rolloutPolicy(caller, namespace).number(), wanted);
    }

    private static Object form(RolloutPolicy policy) {
        List<Object> steps = policy.defaultSteps().stream()
                .map(step -> new ExportedForm().with("percentage", step.percentage(), null)
                        .with("bake", step.bake(), null).build())
                .toList();
        return new ExportedForm().with("automaticUndo", policy.automaticUndo(), false)
                .with("minRequests", policy.minRequests(), 0)
                .with("waitForCapacity", policy.waitForCapacity(), false)
                .with("manualPromotion", policy.manualPromotion(), false)
                .with("deadline", policy.deadline(), RolloutPolicy.DEFAULT.deadline())
                .with("defaultSteps", steps, List.of())
                .with("query", policy.query(), null).with("dataQuery", policy.dataQuery(), null).build();
    }
}
