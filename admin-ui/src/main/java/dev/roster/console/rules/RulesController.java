package dev.roster.console.rules;

import dev.roster.api.config.ConfigHistoryPolicy;
import dev.roster.api.config.ConfigHistoryPolicyRequest;
import dev.roster.api.config.MasterKeyRotation;
import dev.roster.api.config.PublishRules;
import dev.roster.api.config.PublishRulesRequest;
import dev.roster.api.config.SecretKeys;
import dev.roster.api.rollout.RolloutSettings;
import dev.roster.api.rollout.RolloutSettingsRequest;
import dev.roster.api.rollout.RolloutStep;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The rules of a namespace. Each change is asked about first, by an address that names what is wanted. */
@Controller
@RequestMapping("/console/ns/{ns}/rules")
class RulesController {
    private static final String REVIEW = "/namespaces/{namespace}/publish-rules";
    private static final String HISTORY = "/namespaces/{namespace}/history-policy";
    private static final String ROLLOUTS = "/namespaces/{namespace}/rollout-policy";
    private static final String KEYS = "/namespaces/{namespace}/secret-keys";

    /** What can be changed. */
    enum Subject {
        REVIEW, HISTORY, ROLLOUTS, DATA_KEY, MASTER_KEY
    }

    /**
     * What the forms have fields for; a box that is not ticked is null.
     *
     * @param number of the rules or the policy that the user has seen
     */
    record Wish(@Nullable Boolean required, @Nullable Integer approvals, @Nullable Boolean own,
            @Nullable Integer versions, @Nullable Integer days, @Nullable Long number, @Nullable Boolean undo,
            @Nullable Integer requests, @Nullable Boolean capacity, @Nullable Boolean manual,
            @Nullable Integer deadline, @Nullable List<@Nullable Integer> percentage,
            @Nullable List<@Nullable Integer> bake, @Nullable String query, @Nullable String dataQuery) {

        RolloutSettings rollouts() {
            return new RolloutSettings(Boolean.TRUE.equals(undo), Objects.requireNonNullElse(requests, 0),
                    Boolean.TRUE.equals(capacity), Boolean.TRUE.equals(manual),
                    Duration.ofSeconds(Objects.requireNonNullElse(deadline, 0)), steps(),
                    query == null || query.isBlank() ? null : query,
                    dataQuery == null || dataQuery.isBlank() ? null : dataQuery, seen());
        }

        private List<RolloutStep> steps() {
            List<RolloutStep> steps = new ArrayList<>();
            for (int i = 0; percentage != null && bake != null && i < Math.min(percentage.size(), bake.size()); i++) {
                if (percentage.get(i) != null) {
                    steps.add(new RolloutStep(percentage.get(i),
                            Duration.ofSeconds(Objects.requireNonNullElse(bake.get(i), 0))));
                }
            }
            return steps;
        }

        PublishRules rules() {
            return new PublishRules(Boolean.TRUE.equals(required), Objects.requireNonNullElse(approvals, 1),
                    Boolean.TRUE.equals(own), seen());
        }

        ConfigHistoryPolicy history() {
            return new ConfigHistoryPolicy(Objects.requireNonNullElse(versions, 0),
                    days == null ? null : Duration.ofDays(days), seen());
        }

        long seen() {
            return Objects.requireNonNullElse(number, 0L);
        }
    }

    @GetMapping
    String show(@PathVariable String ns, @RequestParam(required = false) @Nullable Subject change, Wish wish,
            Rights rights, Api api, Model model) {
        PublishRules rules = api.ask(ApiCall.get(REVIEW, ns), PublishRules.class);
        ConfigHistoryPolicy history = api.ask(ApiCall.get(HISTORY, ns), ConfigHistoryPolicy.class);
        model.addAttribute("rules", rules).addAttribute("history", history);
        model.addAttribute("wantedRules", change == Subject.REVIEW ? wish.rules() : rules);
        model.addAttribute("wantedHistory", change == Subject.HISTORY ? wish.history() : history);
        RolloutSettings rollouts = api.ask(ApiCall.get(ROLLOUTS, ns), RolloutSettings.class);
        model.addAttribute("rollouts", rollouts);
        model.addAttribute("wantedRollouts", change == Subject.ROLLOUTS ? wish.rollouts() : rollouts);
        if (rights.may(Permission.ADMINISTER, ns)) {
            model.addAttribute("keys", api.ask(ApiCall.get(KEYS, ns), SecretKeys.class));
            if (change != null && (change != Subject.MASTER_KEY || rights.mayEverywhere(Permission.ADMINISTER))) {
                model.addAttribute("question", change.name());
            }
        }
        return "console/rules/rules";
    }

    @PostMapping
    String change(@PathVariable String ns, @RequestParam Subject change, Wish wish, Rights rights, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        try {
            switch (change) {
                case REVIEW -> {
                    api.tell(ApiCall.put(REVIEW, ns).replacing(wish.seen())
                            .body(new PublishRulesRequest(wish.rules().reviewRequired(), wish.approvals(),
                                    wish.own())));
                    Flash.done(redirect, "rules.saved");
                }
                case HISTORY -> {
                    api.tell(ApiCall.put(HISTORY, ns).replacing(wish.seen())
                            .body(new ConfigHistoryPolicyRequest(wish.versions(), wish.history().maxAge())));
                    Flash.done(redirect, "rules.saved");
                }
                case ROLLOUTS -> {
                    api.tell(ApiCall.put(ROLLOUTS, ns).replacing(wish.seen())
                            .body(new RolloutSettingsRequest(wish.undo(),
                                    wish.requests(), wish.capacity(), wish.manual(), wish.rollouts().deadline(),
                                    wish.steps(), wish.query(), wish.dataQuery())));
                    Flash.done(redirect, "rules.saved");
                }
                case DATA_KEY -> {
                    api.tell(ApiCall.post(KEYS + "/rotation", ns));
                    Flash.done(redirect, "rules.rotated");
                }
                case MASTER_KEY ->
                    tell(api.ask(ApiCall.post("/secret-master-key/rotation"), MasterKeyRotation.class), redirect);
            }
            return "redirect:/console/ns/{ns}/rules";
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return show(ns, change, wish, rights, api, model);
        }
    }

    private static void tell(MasterKeyRotation rotation, RedirectAttributes redirect) {
        if (rotation.remaining() > 0) {
            Flash.problem(redirect, "rules.wrapped.some", rotation.rewrapped(), rotation.remaining());
            redirect.addAttribute("change", Subject.MASTER_KEY);
        } else {
            Flash.done(redirect, "rules.wrapped", rotation.rewrapped(), rotation.masterKey());
        }
    }
}
