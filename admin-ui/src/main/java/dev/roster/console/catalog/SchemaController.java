package dev.roster.console.catalog;

import dev.roster.api.config.ConfigSchema;
import dev.roster.api.config.ConfigSchemaRequest;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The JSON Schema that new versions of an item have to match. */
@Controller
@RequestMapping("/console/ns/{ns}/configs/{item}/schema")
class SchemaController {
    private static final String PAGE = "console/catalog/schema";

    @GetMapping
    String show(@PathVariable String ns, @PathVariable String item, Api api, Model model) {
        ConfigSchema stored = new Catalog(api, ns).schema(item);
        model.addAttribute("name", item).addAttribute("stored", stored).addAttribute("form", stored);
        return PAGE;
    }

    /** An empty schema removes the one there is. */
    @PostMapping
    String save(@PathVariable String ns, @PathVariable String item, @RequestParam(defaultValue = "") String schema,
            @RequestParam long number, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        try {
            api.tell(ApiCall.put("/namespaces/{namespace}/configs/{item}/schema", ns, item).replacing(number)
                    .body(new ConfigSchemaRequest(schema.isBlank() ? "" : schema.replace("\r\n", "\n"))));
        } catch (RefusedException e) {
            Refusals.showAtForm(e, model, response);
            ConfigSchema stored = new Catalog(api, ns).schema(item);
            model.addAttribute("name", item).addAttribute("stored", stored);
            model.addAttribute("form", new ConfigSchema(schema, Refusals.isStale(e) ? stored.number() : number));
            return PAGE;
        }
        Flash.done(redirect, schema.isBlank() ? "config.schema.removed" : "config.schema.saved", item);
        return "redirect:/console/ns/{ns}/configs/{item}/schema";
    }
}
