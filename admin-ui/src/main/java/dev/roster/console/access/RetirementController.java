package dev.roster.console.access;

import dev.roster.api.deletion.RetiredApplication;
import dev.roster.api.deletion.Retirement;
import dev.roster.api.deletion.UndeletedApplication;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** One page previews an application's retirement, shows what remains of it afterwards, and brings it back. */
@Controller
@RequestMapping("/console/ns/{ns}/applications/{application}")
class RetirementController {
    private static final String PAGE = "redirect:/console/ns/{ns}/applications/{application}/retire";

    @GetMapping("/retire")
    String page(@PathVariable String ns, @PathVariable String application,
            @RequestParam(defaultValue = "false") boolean all,
            Rights rights, Api api, Model model) {
        rights.require(Permission.ADMINISTER, ns);
        List<RetiredApplication> retired = retired(api).filter(one -> one.name().equals(application)).toList();
        model.addAttribute("name", application).addAttribute("all", all).addAttribute("retired", retired);
        try {
            model.addAttribute("preview",
                    api.ask(call("retire", ns, application, all).query("preview", true).readOnly(), Retirement.class));
        } catch (RefusedException e) {
            if (!e.is("holder-not-found")) {
                throw e;
            }
        }
        return "console/access/application-retire";
    }

    @PostMapping("/retire")
    String retire(@PathVariable String ns, @PathVariable String application,
            @RequestParam(defaultValue = "false") boolean all,
            Api api, RedirectAttributes redirect) {
        try {
            Retirement done = api.ask(call("retire", ns, application, all), Retirement.class);
            Flash.done(redirect, done.remaining().isEmpty() ? "retire.done" : "retire.done.partly", application);
        } catch (RefusedException e) {
            if (!e.is("holder-not-found")) {
                throw e;
            }
        }
        redirect.addAttribute("ns", ns).addAttribute("application", application);
        return PAGE;
    }

    @PostMapping("/undelete")
    String undelete(@PathVariable String ns, @PathVariable String application, Api api, RedirectAttributes redirect) {
        UndeletedApplication done = api.ask(call("undelete", ns, application, false), UndeletedApplication.class);
        if (done.remaining().isEmpty()) {
            Flash.done(redirect, "retire.back", application);
        } else {
            Flash.problem(redirect, "retire.back.partly", application, String.join("; ", done.remaining()));
        }
        redirect.addAttribute("ns", ns).addAttribute("application", application);
        return "redirect:/console/ns/{ns}/applications/{application}";
    }

    static Stream<RetiredApplication> retired(Api api) {
        return api.all(ApiCall.get("/retired-applications"), RetiredApplication.class);
    }

    private static ApiCall call(String action, String ns, String application, boolean all) {
        ApiCall call = ApiCall.post("/applications/{application}/" + action, application);
        return all ? call.query("allEnvironments", true) : call.query("namespace", ns);
    }
}
