package dev.roster.server.manifest;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.HistoryPolicies;
import dev.roster.server.config.HistoryPolicies.HistoryPolicy;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.NamespaceRules.ReviewRules;
import dev.roster.server.manifest.SectionMapper.Desired;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import io.grpc.Context;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings of a namespace. A setting with only default values counts as absent. */
final class NamespaceMappers {

    private NamespaceMappers() {}

    static Optional<Object> unlessDefault(Object form) {
        return Optional.of(form).filter(fields -> !fields.equals(Map.of()));
    }

    record QuotaMapper(Quotas quotas) implements SectionMapper {

        private static final int NONE = NamespaceQuota.NONE;

        @Override
        public Optional<Object> find(Caller caller, ObjectId id) {
            return unlessDefault(form(quotas.get(caller, id.namespace())));
        }

        @Override
        public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
            value.allowOnly("instances", "items", "streams", "requests", "keys", "keyBytes");
            NamespaceQuota quota = new NamespaceQuota(value.get("instances", YamlValue::integer, NONE),
                    value.get("items", YamlValue::integer, NONE), value.get("streams", YamlValue::integer, NONE),
                    value.get("requests", YamlValue::integer, NONE), value.get("keys", YamlValue::integer, NONE),
                    value.get("keyBytes", field -> field.wholeUpTo(Long.MAX_VALUE), NamespaceQuota.NO_BYTES));
            return new Desired(form(quota), () -> quotas.set(caller, id.namespace(), quota));
        }

        @Override
        public void delete(Caller caller, ObjectId id) {
            quotas.set(caller, id.namespace(), NamespaceQuota.UNLIMITED);
        }

        private static Object form(NamespaceQuota quota) {
            return new ExportedForm().with("instances", quota.instances(), NONE).with("items", quota.items(), NONE)
                    .with("streams", quota.streams(), NONE).with("requests", quota.requests(), NONE)
                    .with("keys", quota.keys(), NONE).with("keyBytes", quota.keyBytes(), NamespaceQuota.NO_BYTES)
                    .build();
        }
    }

    record RulesMapper(NamespaceRules rules) implements SectionMapper {

        static boolean requiresReview(@Nullable Object form) {
            return form instanceof Map<?, ?> fields && fields.containsKey("reviewRequired");
        }

        @Override
        public Optional<Object> find(Caller caller, ObjectId id) {
            return unlessDefault(form(rules.get(caller, id.namespace())));
        }

        @Override
        public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
            value.allowOnly("reviewRequired", "approvals", "ownApproval");
            ReviewRules wanted = new ReviewRules(value.get("reviewRequired", YamlValue::flag, false),
                    value.get("approvals", YamlValue::integer, 1), value.get("ownApproval", YamlValue::flag, false), 0);
            return new Desired(form(wanted), () -> set(caller, id.namespace(), wanted));
        }

        @Override
        public void delete(Caller caller, ObjectId id) {
            set(caller, id.namespace(), ReviewRules.DEFAULT);
        }

        private void set(Caller caller, NamespaceName namespace, ReviewRules wanted) {
            rules.set(caller, namespace, rules.get(caller, namespace).number(), wanted);
        }

        private static Object form(ReviewRules rules) {
            return new ExportedForm().with("reviewRequired", rules.reviewRequired(), false)
                    .with("approvals", rules.approvals(), 1).with("ownApproval", rules.ownApproval(), false).build();
        }
    }

    record HistoryMapper(HistoryPolicies policies) implements SectionMapper {

        @Override
        public Optional<Object> find(Caller caller, ObjectId id) {
            return unlessDefault(form(policies.get(caller, id.namespace())));
        }

        @Override
        public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
            value.allowOnly("maxVersions", "maxAge");
            HistoryPolicy wanted = new HistoryPolicy(
                    value.get("maxVersions", YamlValue::integer, HistoryPolicy.DEFAULT.maxVersions()),
                    value.find("maxAge").map(YamlValue::duration).orElse(null), 0);
            return new Desired(form(wanted), () -> set(caller, id.namespace(), wanted));
        }

        @Override
        public void delete(Caller caller, ObjectId id) {
            set(caller, id.namespace(), HistoryPolicy.DEFAULT);
        }

        private void set(Caller caller, NamespaceName namespace, HistoryPolicy wanted) {
            policies.set(caller, namespace, policies.get(caller, namespace).number(), wanted);
        }

        private static Object form(HistoryPolicy policy) {
            return new ExportedForm().with("maxVersions", policy.maxVersions(), HistoryPolicy.DEFAULT.maxVersions())
                    .with("maxAge", policy.maxAge(), null).build();
        }
    }
}
