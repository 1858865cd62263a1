package dev.roster.console.catalog;

import dev.roster.api.config.PromotionComparison;
import dev.roster.api.config.PromotionRequest;
import dev.roster.api.config.PromotionResult;
import dev.roster.api.config.PropertyOrigin;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Address;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is compared. Promotion goes from the left side to the right one. */
record Sides(Side left, Side right) {
    private static final String PROMOTIONS = "/namespaces/{namespace}/config-promotions";

    /**
     * One side of a comparison.
     *
     * @param target has an empty application if all items are compared
     */
    record Side(String namespace, Target target) {
        /** Such as {@code staging (eu)}. */
        public String label() {
            return target.profiles().isEmpty()
                    ? namespace
                    : namespace + " (" + String.join(", ", target.profiles()) + ")";
        }

        @Nullable
        Origin link(@Nullable PropertyOrigin origin) {
            return origin == null ? null : Origin.of(namespace, origin, target);
        }
    }

    /** Reads the sides from an address. Profiles that it leaves open are those that clients use. */
    static Sides of(Api api, String namespace, Address here) {
        String application = here.value("application");
        String other = here.value("to");
        if (application.isEmpty()) {
            Target none = new Target("", List.of());
            return new Sides(new Side(namespace, none), new Side(other, none));
        }
        Side left = new Side(namespace, Targets.choose(application, here.value("profiles"),
                Targets.ofApplication(new Catalog(api, namespace), application)));
        List<Target> there = Targets.ofApplication(new Catalog(api, other), application);
        // Like with like, unless the clients there all run with other profiles.
        return new Sides(left, new Side(other, Targets.choose(application, here.value("toProfiles"),
                there.isEmpty() || there.contains(left.target()) ? List.of(left.target()) : there)));
    }

    public boolean hasApplication() {
        return !left.target().application().isEmpty();
    }

    /** Returns the address of this comparison. It names the profiles, since those of clients can change. */
    public Address address() {
        Address page = Address.of(left.namespace(), "compare");
        return hasApplication()
                ? left.target().on(page).with("to", right.namespace()).with("toProfiles",
                        right.target().profilesParameter())
                : page.with("to", right.namespace());
    }

    public Address swapped() {
        return new Sides(right, left).address();
    }

    PromotionComparison compare(Api api) {
        ApiCall call = ApiCall.get(PROMOTIONS + "/comparison", right.namespace()).query("from", left.namespace());
        return api.ask(hasApplication()
                ? call.query("application", left.target().application())
                        .query("fromProfiles", left.target().profilesParameter())
                        .query("toProfiles", right.target().profilesParameter())
                : call, PromotionComparison.class);
    }

    /**
     * Creates the change set, or previews it.
     *
     * @param title null for a preview
     * @param branch a new branch to push instead, or null
     */
    PromotionResult promote(Api api, long revision, List<String> properties, List<String> items,
            @Nullable String title, @Nullable String branch) {
        return api.ask(ApiCall.post(PROMOTIONS, right.namespace()).patient(Duration.ofMinutes(1))
                .body(new PromotionRequest(left.namespace(), hasApplication() ? left.target().application() : null,
                        left.target().profiles(), right.target().profiles(), revision, properties, items, title, null,
                        title == null, null, null, branch, null)),
                PromotionResult.class);
    }
}
