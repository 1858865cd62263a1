package dev.roster.console.access;

import dev.roster.api.security.Account;
import dev.roster.api.security.Block;
import dev.roster.api.security.BlockRequest;
import dev.roster.api.security.ConsoleSessionInfo;
import dev.roster.api.security.Permission;
import dev.roster.api.security.SamePersonRule;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Address;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Flaw;
import dev.roster.console.layout.Forms;
import dev.roster.console.layout.Slice;
import dev.roster.console.session.Rights;
import dev.roster.console.session.WayBack;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Accounts, their sessions and blocks. Names are in the query, because a path with encoded characters is not returned
 * to after a sign-in.
 */
@Controller
@RequestMapping(PeoplePagesController.ROOT)
class PeoplePagesController {
    static final String ROOT = "/console/accounts";

    @ModelAttribute
    void requireAdmin(Rights rights) {
        rights.requireEverywhere(Permission.ADMINISTER);
    }

    @GetMapping
    String accounts(@RequestParam(defaultValue = "") String q, @RequestParam(required = false) @Nullable String cursor,
            Api api, Model model) {
        addPage(ApiCall.get("/accounts").query("search", Forms.textOrNull(q)), Account.class, cursor, api,
                model.addAttribute("q", q));
        return "console/access/accounts";
    }

    @GetMapping("/blocked")
    String blocks(@RequestParam(required = false) @Nullable String cursor, Api api, Model model) {
        addPage(ApiCall.get("/blocks"), Block.class, cursor, api, model);
        return "console/access/blocked";
    }

    @GetMapping("/sessions")
    String sessions(@RequestParam(required = false) @Nullable String cursor, Api api, Model model) {
        addPage(ApiCall.get("/console-sessions"), ConsoleSessionInfo.class, cursor, api, model);
        return "console/access/sessions";
    }

    /** @param ask {@code block} or {@code delete}, if that is to be confirmed */
    @GetMapping("/account")
    String account(@RequestParam String name, @RequestParam(defaultValue = "") String ask, Api api, Model model,
            HttpServletResponse response) {
        try {
            model.addAttribute("account", api.ask(ApiCall.get("/accounts/{account}", name.strip()), Account.class));
        } catch (RefusedException e) {
            if (!ask.equals("block")) {
                throw e;
            }
            // The name was typed beside the list of blocks.
            model.addAttribute("flaw", Flaw.said("name", e)).addAttribute("name", name);
            response.setStatus(e.status());
            return blocks(null, api, model);
        }
        model.addAttribute("sessions",
                api.all(ApiCall.get("/console-sessions").query("user", name.strip()), ConsoleSessionInfo.class)
                        .toList());
        IssuedTokens.show(api, name, model);
        return "console/access/account" + (ask.equals("block") || ask.equals("delete") ? "-" + ask : "");
    }

    @PostMapping("/block")
    String block(@RequestParam String name, @RequestParam(defaultValue = "") String reason, Api api, Model model,
            HttpServletResponse response, WayBack back, RedirectAttributes redirect) {
        try {
            api.tell(ApiCall.put("/blocks/{account}", name).body(new BlockRequest(Forms.textOrNull(reason))));
        } catch (RefusedException e) {
            model.addAttribute("flaw", Flaw.said("reason", e)).addAttribute("reason", reason);
            response.setStatus(e.status());
            return account(name, "block", api, model, response);
        }
        Flash.done(redirect, "people.block.done", name);
        return back.or(pageOf(name));
    }

    /** Leads to the list: the user of a block may have been deleted, and then has no page. */
    @PostMapping("/unblock")
    String unblock(@RequestParam String name, Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.delete("/blocks/{account}", name));
        Flash.done(redirect, "people.unblock.done", name);
        return "redirect:" + ROOT + "/blocked";
    }

    @PostMapping("/delete")
    String delete(@RequestParam String name, Api api, RedirectAttributes redirect) {
        String next = IssuedTokens.afterRemoval(api, name, "redirect:" + ROOT, redirect);
        api.tell(ApiCall.delete("/accounts/{account}", name));
        Flash.done(redirect, "people.delete.done", name);
        return next;
    }

    /**
     * @param id empty for all sessions of the account
     * @param name the account whose page has the form, empty for the list of all sessions
     */
    @PostMapping("/sessions/end")
    String endSessions(@RequestParam(defaultValue = "") String id, @RequestParam(defaultValue = "") String name,
            Api api,
            RedirectAttributes redirect) {
        api.tellUnlessGone(id.isEmpty()
                ? ApiCall.delete("/accounts/{account}/console-sessions", name)
                : ApiCall.delete("/console-sessions/{consoleSession}", id), "session-not-found");
        Flash.done(redirect, id.isEmpty() ? "people.end-all.done" : "people.end.done", name);
        return "redirect:" + (name.isEmpty() ? ROOT + "/sessions" : pageOf(name));
    }

    @GetMapping("/same-person")
    String rule(Api api, Model model) {
        return showRule(api.ask(ApiCall.get("/same-person-rule"), SamePersonRule.class), model);
    }

    /** @param people one person a line; semicolons separate the names, which may contain commas and spaces */
    @PostMapping(path = "/same-person", params = "do=save")
    String setRule(@RequestParam(defaultValue = "false") boolean byName,
            @RequestParam(defaultValue = "false") boolean byEmail,
            @RequestParam String people, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        var rule = new SamePersonRule(byName, byEmail, people.lines()
                .map(line -> Stream.of(line.split(";")).map(String::strip).filter(name -> !name.isEmpty()).toList())
                .filter(names -> !names.isEmpty()).toList());
        try {
            api.tell(ApiCall.put("/same-person-rule").body(rule));
        } catch (RefusedException e) {
            model.addAttribute("flaw", Flaw.said("people", e));
            response.setStatus(e.status());
            return showRule(rule, model);
        }
        Flash.done(redirect, "people.same.done");
        return "redirect:" + ROOT + "/same-person";
    }

    private static String showRule(SamePersonRule rule, Model model) {
        List<List<String>> people = Objects.requireNonNullElse(rule.people(), List.of());
        model.addAttribute("rule", rule).addAttribute("people",
                people.stream().map(names -> String.join("; ", names)).collect(Collectors.joining("\n")));
        return "console/access/same-person";
    }

    private static void addPage(ApiCall call, Class<?> type, @Nullable String cursor, Api api, Model model) {
        model.addAttribute("page", api.list(call.query("limit", Slice.ROWS).query("cursor", cursor), type))
                .addAttribute("first", cursor == null);
    }

    private static String pageOf(String name) {
        return new Address(ROOT + "/account", Map.of("name", name)).toString();
    }
}
