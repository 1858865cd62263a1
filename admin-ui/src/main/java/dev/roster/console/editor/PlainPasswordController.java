package dev.roster.console.editor;

import dev.roster.api.config.EncryptPasswordsRequest;
import dev.roster.api.config.EncryptedPasswords;
import dev.roster.api.config.ItemVersion;
import dev.roster.api.config.PlainPasswordList;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Lists the passwords that are published as plain text, and encrypts them. */
@Controller("consolePlainPasswordController")
@RequestMapping("/console/ns/{ns}/plain-passwords")
class PlainPasswordController {
    private static final String PATH = "/namespaces/{namespace}/plain-passwords";
    private static final Pattern ITEM = Pattern.compile("(.+)@(\\d{1,18})");

    @GetMapping
    String list(@PathVariable String ns, Api api, Model model) {
        model.addAttribute("found", api.ask(ApiCall.get(PATH, ns).query("readers", true), PlainPasswordList.class));
        return "console/editor/passwords";
    }

    /** @param items each as its name, {@code @} and the version that was listed */
    @PostMapping
    String encrypt(@PathVariable String ns, @RequestParam(name = "item", defaultValue = "") List<String> items, Api api,
            Model model, HttpServletResponse response, RedirectAttributes redirect) {
        List<ItemVersion> versions = items.stream().map(ITEM::matcher).filter(Matcher::matches)
                .map(item -> new ItemVersion(item.group(1), Long.parseLong(item.group(2)))).toList();
        if (versions.isEmpty()) {
            Flash.problem(redirect, "passwords.choose");
            return "redirect:/console/ns/{ns}/plain-passwords";
        }
        try {
            Long set = api.ask(ApiCall.post(PATH + "/encrypt", ns).body(new EncryptPasswordsRequest(versions)),
                    EncryptedPasswords.class).changeSet();
            Flash.done(redirect, set == null ? "passwords.done" : "passwords.in-review");
            return "redirect:/console/ns/{ns}/" + (set == null ? "plain-passwords" : "changes/" + set);
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return list(ns, api, model);
        }
    }
}
