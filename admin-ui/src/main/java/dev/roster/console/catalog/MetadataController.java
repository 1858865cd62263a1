package dev.roster.console.catalog;

import dev.roster.api.config.ConfigMetadata;
import dev.roster.api.config.MetadataPolicyRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The Spring configuration metadata that the items of an application are checked against. The application is named by its item. */
@Controller
@RequestMapping("/console/ns/{ns}/configs/{item}/metadata")
class MetadataController {
    static final String API_PATH = "/namespaces/{namespace}/config-metadata/{application}";

    private static final String PAGE = "console/catalog/metadata";
    private static final String BACK = "redirect:/console/ns/{ns}/configs/{item}/metadata";

    /** The fields as they were filled. */
    record Form(String metadata, boolean append, boolean refuse) {}

    @GetMapping
    String show(@PathVariable String ns, @PathVariable String item, Api api, Model model) {
        ConfigMetadata stored = new Catalog(api, ns).metadata(item);
        model.addAttribute("name", item).addAttribute("stored", stored).addAttribute("form",
                new Form("", false, stored.refuse()));
        return PAGE;
    }

    @PostMapping
    String save(@PathVariable String ns, @PathVariable String item, @RequestParam(defaultValue = "") String metadata,
            @RequestParam(defaultValue = "false") boolean append, @RequestParam(defaultValue = "false") boolean refuse,
            Api api, Model model, HttpServletResponse response, RedirectAttributes redirect) {
        try {
            api.tell(ApiCall.post(API_PATH, ns, item).query("append", append).query("refuse", refuse)
                    .body(metadata.getBytes(StandardCharsets.UTF_8)));
        } catch (RefusedException e) {
            Refusals.showAtForm(e, model, response);
            model.addAttribute("name", item).addAttribute("stored", new Catalog(api, ns).metadata(item)).addAttribute(
                    "form",
                    new Form(metadata, append, refuse));
            return PAGE;
        }
        Flash.done(redirect, "config.metadata.saved", item);
        return BACK;
    }

    /** @param supplied whether to remove what applications have sent, instead of what was uploaded */
    @PostMapping("/remove")
    String remove(@PathVariable String ns, @PathVariable String item,
            @RequestParam(defaultValue = "false") boolean supplied,
            Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.delete(API_PATH + (supplied ? "/supplied" : ""), ns, item));
        Flash.done(redirect, supplied ? "config.metadata.supplied.removed" : "config.metadata.removed", item);
        return BACK;
    }

    @PostMapping("/policy")
    String setPolicy(@PathVariable String ns, @PathVariable String item,
            @RequestParam(defaultValue = "false") boolean refuse, Api api, RedirectAttributes redirect) {
        api.tell(ApiCall.put(API_PATH + "/supplied/policy", ns, item).body(new MetadataPolicyRequest(refuse)));
        Flash.done(redirect, refuse ? "config.metadata.refuses" : "config.metadata.warns");
        return BACK;
    }
}
