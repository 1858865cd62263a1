package dev.roster.console.catalog;

import dev.roster.api.config.ConfigDetails;
import dev.roster.api.config.ConfigDetailsRequest;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.layout.Flash;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Description, owner and labels of an item. */
@Controller
@RequestMapping("/console/ns/{ns}/configs/{item}/details")
class DetailsController {
    private static final String PAGE = "console/catalog/details";

    /**
     * The fields as they were typed.
     *
     * @param labels {@code key=value}, one to a line
     * @param number of the details that the user has seen
     */
    record Form(String description, String owner, String labels, long number) {
        static Form of(ConfigDetails details) {
            return new Form(Objects.requireNonNullElse(details.description(), ""),
                    Objects.requireNonNullElse(details.owner(), ""),
                    new TreeMap<>(details.labels()).entrySet().stream()
                            .map(label -> label.getKey() + "=" + label.getValue())
                            .collect(Collectors.joining("\n")),
                    details.number());
        }
    }

    @GetMapping
    String show(@PathVariable String ns, @PathVariable String item, Rights rights, Api api, Model model) {
        rights.require(Permission.EDIT_ITEMS, ns, item);
        model.addAttribute("name", item).addAttribute("form", Form.of(new Catalog(api, ns).details(item)));
        return PAGE;
    }

    @PostMapping
    String save(@PathVariable String ns, @PathVariable String item, @RequestParam(defaultValue = "") String description,
            @RequestParam(defaultValue = "") String owner, @RequestParam(defaultValue = "") String labels,
            @RequestParam long number, Api api, Model model, HttpServletResponse response,
            RedirectAttributes redirect) {
        model.addAttribute("name", item).addAttribute("form", new Form(description, owner, labels, number));
        Map<String, String> byKey = new LinkedHashMap<>();
        for (String line : labels.lines().filter(one -> !one.isBlank()).toList()) {
            String[] parts = line.split("=", 2);
            if (parts.length < 2 || byKey.put(parts[0].strip(), parts[1].strip()) != null) {
                response.setStatus(HttpStatus.BAD_REQUEST.value());
                model.addAttribute("wrongLabel", line);
                return PAGE;
            }
        }
        try {
            api.tell(ApiCall.put("/namespaces/{namespace}/configs/{item}/details", ns, item).replacing(number)
                    .body(new ConfigDetailsRequest(byKey, textOrNull(owner), textOrNull(description))));
        } catch (RefusedException e) {
            Refusals.showAtForm(e, model, response);
            if (Refusals.isStale(e)) {
                Form theirs = Form.of(new Catalog(api, ns).details(item));
                model.addAttribute("theirs", theirs).addAttribute("form",
                        new Form(description, owner, labels, theirs.number()));
            }
            return PAGE;
        }
        Flash.done(redirect, "config.details.saved", item);
        return "redirect:/console/ns/{ns}/configs/{item}";
    }

    private static @Nullable String textOrNull(String field) {
        return field.isBlank() ? null : field.strip().replace("\r\n", "\n");
    }
}
