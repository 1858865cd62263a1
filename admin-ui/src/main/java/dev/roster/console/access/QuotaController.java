package dev.roster.console.access;

import dev.roster.api.security.Permission;
import dev.roster.api.security.Quota;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Flaw;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** How much a namespace may have. Its admins see it; only an admin of everything changes it. */
@Controller
@RequestMapping("/console/ns/{ns}/access/quota")
class QuotaController {
    private static final List<String> LIMITS = List.of("instances", "items", "keys", "keyBytes", "streams", "requests");
    private static final Pattern LIMIT = Pattern.compile("(?:[1-9][0-9]{0,8})?");
    private static final Pattern BYTES = Pattern.compile("(?:[1-9][0-9]{0,17})?");

    @GetMapping
    String show(@PathVariable String ns, Rights rights, Api api, Model model) {
        rights.require(Permission.ADMINISTER, ns);
        Quota quota = api.ask(ApiCall.get("/namespaces/{ns}/quota", ns), Quota.class);
        Map<String, String> limits = new LinkedHashMap<>();
        limits.put("instances", text(quota.instances()));
        limits.put("items", text(quota.items()));
        limits.put("keys", text(quota.keys()));
        limits.put("keyBytes", text(quota.keyBytes()));
        limits.put("streams", text(quota.streams()));
        limits.put("requests", text(quota.requests()));
        return page(limits, rights, model);
    }

    @PostMapping
    String set(@PathVariable String ns, @RequestParam Map<String, String> form, Rights rights, Api api,
            Model model, HttpServletResponse response, RedirectAttributes redirect) {
        Map<String, String> limits = new LinkedHashMap<>();
        LIMITS.forEach(name -> limits.put(name, form.getOrDefault(name, "").strip()));
        for (Map.Entry<String, String> limit : limits.entrySet()) {
            boolean bytes = limit.getKey().equals("keyBytes");
            if (!(bytes ? BYTES : LIMIT).matcher(limit.getValue()).matches()) {
                response.setStatus(400);
                model.addAttribute("flaw", Flaw.of(limit.getKey(), bytes ? "quota.flaw.bytes" : "quota.flaw"));
                return page(limits, rights, model);
            }
        }
        String keyBytes = limits.getOrDefault("keyBytes", "");
        api.tell(ApiCall.put("/namespaces/{ns}/quota", ns)
                .body(new Quota(number(limits.get("instances")), number(limits.get("items")),
                        number(limits.get("streams")), number(limits.get("requests")), number(limits.get("keys")),
                        keyBytes.isEmpty() ? null : Long.valueOf(keyBytes))));
        Flash.done(redirect, "quota.done");
        redirect.addAttribute("ns", ns);
        return "redirect:/console/ns/{ns}/access/quota";
    }

    private static String text(@Nullable Number limit) {
        return limit == null ? "" : limit.toString();
    }

    private static @Nullable Integer number(@Nullable String text) {
        return text == null || text.isEmpty() ? null : Integer.valueOf(text);
    }

    private static String page(Map<String, String> limits, Rights rights, Model model) {
        model.addAttribute("limits", limits);
        model.addAttribute("changes", rights.mayEverywhere(Permission.ADMINISTER));
        return "console/access/quota";
    }
}
