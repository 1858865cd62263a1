package dev.roster.console.loglevels;

import dev.roster.api.logging.LogLevelRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.layout.Forms;
import dev.roster.console.services.Services;
import dev.roster.console.session.Destination;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Lists, sets and ends the temporary log levels of a service and its instances. */
@Controller
@RequestMapping("/console/ns/{ns}/services/{service}/log-levels")
class LogLevelController {
    private static final String SERVICE = "/namespaces/{namespace}/services/{service}";

    /** @param instance empty for all instances */
    record Form(@Nullable String instance, @Nullable String logger, @Nullable String level, @Nullable Integer minutes,
            @Nullable String reason) {
        LogLevelRequest request() {
            return new LogLevelRequest(Forms.textOrNull(logger), level,
                    minutes == null ? null : Duration.ofMinutes(minutes), Forms.textOrNull(reason));
        }
    }

    @GetMapping
    String show(@PathVariable String ns, @PathVariable String service, Form form, Api api, Model model) {
        model.addAttribute("logLevels", Services.logLevels(ns, service, api)).addAttribute("form", form);
        model.addAttribute("levels", LogLevelRequest.LEVELS).addAttribute("longest", LogLevelRequest.MAX_DURATION);
        return "console/loglevels/levels";
    }

    @PostMapping
    String set(@PathVariable String ns, @PathVariable String service, Form form, Api api, Model model,
            HttpServletResponse response, RedirectAttributes redirect) {
        String id = Forms.textOrNull(form.instance());
        try {
            api.tell((id == null
                    ? ApiCall.post(SERVICE + "/log-levels", ns, service)
                    : ApiCall.post(SERVICE + "/instances/{id}/log-levels", ns, service, id)).body(form.request()));
            Flash.done(redirect, "log-levels.requested", String.valueOf(form.level()), String.valueOf(form.logger()));
            return "redirect:/console/ns/{ns}/services/{service}/log-levels";
        } catch (RefusedException e) {
            Forms.showRefusal(e, model, response);
            return show(ns, service, form, api, model);
        }
    }

    @PostMapping("/end")
    String end(@PathVariable String ns, @PathVariable String service, @RequestParam String instance,
            @RequestParam String logger, @RequestParam String back, Api api, RedirectAttributes redirect) {
        api.tell(instance.isEmpty()
                ? ApiCall.delete(SERVICE + "/log-levels/{logger}", ns, service, logger)
                : ApiCall.delete(SERVICE + "/instances/{id}/log-levels/{logger}", ns, service, instance, logger));
        Flash.done(redirect, "log-levels.end-requested", logger);
        return "redirect:" + Destination.checked(back);
    }
}
