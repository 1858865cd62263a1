package dev.roster.console.editor;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.SecretAdvice;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.List;
import java.util.Optional;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * An item as one user reaches it, whether it exists or not. Documents are read with their secrets encrypted, so that they can be
 * published again by somebody who may not see them.
 */
record Item(Api api, String namespace, String name) {
    static final String PATH = "/namespaces/{namespace}/configs/{item}";
    static final String SETS = "/namespaces/{namespace}/change-sets";
    static final String DRAFT = SETS + "/{changeSet}/drafts/{item}";

    ApiCall get(String below) {
        return ApiCall.get(PATH + below, namespace, name);
    }

    ApiCall post(String below) {
        return ApiCall.post(PATH + below, namespace, name);
    }

    Optional<ConfigItem> findCurrent() {
        return api.find(get("").query("secrets", "cipher"), ConfigItem.class, "config-not-found");
    }

    ConfigItem getVersion(long version) {
        return api.ask(version(version), ConfigItem.class);
    }

    /** Empty for 0, and for a version that the history no longer holds. */
    Optional<ConfigItem> findVersion(long version) {
        return version < 1 ? Optional.empty() : api.find(version(version), ConfigItem.class, "version-not-found");
    }

    /** Empty if the item does not exist. */
    Optional<ItemClients> findClients() {
        return api.find(get("/clients"), ItemClients.class, "config-not-found");
    }

    ItemClients noClients() {
        return new ItemClients(namespace, name, 0, 0, List.of(), true);
    }

    ConfigCheck check(ConfigFormat format, String text) {
        return check(format, text, false);
    }

    /** @param allLines whether to list the warnings about unchanged lines too */
    ConfigCheck check(ConfigFormat format, String text, boolean allLines) {
        return api.ask(post("/check").query("allLines", allLines).body(new PublishRequest(format, text, null)),
                ConfigCheck.class);
    }

    /** Returns the form with the marker of a secret before each new plain password. */
    EditForm withPasswordsMarked(EditForm form) {
        SecretAdvice advice = api.ask(
                post("/check").query("mark", true).body(new PublishRequest(form.format(), form.content(), null)),
                ConfigCheck.class).secrets();
        return advice == null || advice.marked() == null
                ? form
                : new EditForm(form.name(), form.base(), form.format(), advice.marked());
    }

    ChangeSet getSet(long id) {
        return api.ask(ApiCall.get(SETS + "/{changeSet}", namespace, id), ChangeSet.class);
    }

    /** The document that a change set has for the item; empty if it has none, or is to do something else to it. */
    Optional<EditForm> findDraft(long set) {
        ChangeSetDraft draft = api.find(ApiCall.get(DRAFT, namespace, set, name).query("secrets", "cipher"),
                ChangeSetDraft.class, "draft-not-found").orElse(null);
        return draft == null || draft.format() == null || draft.content() == null
                ? Optional.empty()
                : Optional.of(new EditForm(name, draft.baseVersion(), draft.format(), draft.content()));
    }

    /** Leads to a page of the namespace; {@code {item}} in its path stands for the name. */
    ModelAndView redirect(String page, RedirectAttributes redirect) {
        redirect.addAttribute("ns", namespace);
        if (page.contains("{item}")) {
            redirect.addAttribute("item", name);
        }
        return new ModelAndView("redirect:/console/ns/{ns}" + page);
    }

    private ApiCall version(long version) {
        return get("/versions/" + version).query("secrets", "cipher");
    }
}
