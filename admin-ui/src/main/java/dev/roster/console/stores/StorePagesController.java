package dev.roster.console.stores;

import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.secrets.SecretStore;
import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Lists, binds, changes, refreshes and removes the secret stores of a namespace. */
@Controller
@RequestMapping("/console/ns/{ns}/stores")
class StorePagesController {
    private static final String STORES = "/namespaces/{namespace}/secret-stores";
    private static final String STORE = STORES + "/{store}";
    private static final String BACK = "redirect:/console/ns/{ns}/stores";
    private static final int FAILING_SHOWN = 50;

    /** @param remove the store whose removal is to be confirmed */
    @GetMapping
    String list(@PathVariable String ns, @RequestParam(defaultValue = "") String remove, Api api, Model model) {
        model.addAttribute("stores", api.list(ApiCall.get(STORES, ns), SecretStore.class).items());
        model.addAttribute("failing", api.list(
                ApiCall.get(References.PATH, ns).query("failing", true).query("limit", FAILING_SHOWN),
                ReferenceStatus.class));
        model.addAttribute("remove", remove).addAttribute("types", StoreConnection.Type.values());
        return "console/stores/list";
    }

    /** @param store the one to change; empty to bind one of that type */
    @GetMapping("/settings")
    String settings(@PathVariable String ns, @RequestParam(defaultValue = "") String store,
            @RequestParam(defaultValue = "VAULT_KV") StoreConnection.Type type, Rights rights, Api api, Model model) {
        if (store.isEmpty()) {
            rights.requireEverywhere(Permission.ADMINISTER);
        }
        return form(store.isEmpty() ? StoreForm.of(type) : StoreForm.of(get(ns, store, api)), model);
    }

    @PostMapping("/settings")
    String save(@PathVariable String ns, StoreForm form, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        try {
            StoreConnection stored = form.number() > 0 ? get(ns, form.name(), api).connection() : null;
            api.tell(ApiCall.put(STORE, ns, form.name()).replacing(form.number()).body(form.request(stored)));
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return form(form, model);
        }
        Flash.done(redirect, "stores.saved");
        return BACK;
    }

    @PostMapping("/refresh")
    String refresh(@PathVariable String ns, @RequestParam String store, Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.post(STORE + "/refresh", ns, store));
        Flash.done(redirect, "stores.refreshed");
        return BACK;
    }

    @PostMapping("/remove")
    String remove(@PathVariable String ns, @RequestParam String store, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        try {
            api.tell(ApiCall.delete(STORE, ns, store));
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return list(ns, "", api, model);
        }
        Flash.done(redirect, "stores.removed");
        return BACK;
    }

    private static SecretStore get(String ns, String store, Api api) {
        return api.ask(ApiCall.get(STORE, ns, store), SecretStore.class);
    }

    private static String form(StoreForm form, Model model) {
        model.addAttribute("form", form);
        return "console/stores/settings";
    }
}
