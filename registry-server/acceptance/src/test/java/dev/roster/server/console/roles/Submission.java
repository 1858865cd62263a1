package dev.roster.server.console.roles;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;

/**
 * One way to fill and send a form.
 *
 * @param choice what differs from the form's defaults; null for its main button with those
 */
record Submission(boolean post, String path, String button, String choice, Map<String, String> fields) {
    private static final String MAIN = ".primary, .danger";

    /** The lists whose options can need other rights. */
    private static final Set<String> OPTIONS = Set.of("role", "secrets", "into");

    /** Returns each button with the defaults, and the main one with each other option and each checkbox changed. */
    static List<Submission> of(FormElement form, UnaryOperator<Element> typing) {
        form.elements().select("input, textarea").forEach(typing::apply);
        Map<String, String> defaults = new LinkedHashMap<>();
        form.formData().forEach(field -> defaults.put(field.key(), field.value()));
        form.elements().select("button[name]").forEach(button -> defaults.remove(button.attr("name")));
        List<Element> buttons = Stream.concat(form.select("button").stream().filter(one -> !one.hasAttr("form")),
                form.root().select("button[form]").stream().filter(one -> one.attr("form").equals(form.id())))
                .filter(button -> !button.is("[type=button], [disabled], [hidden]")).toList();
        if (form.select("button").isEmpty() && !form.select("input[type=search]").isEmpty()) {
            return List.of(pressing(form, new Element("button").text("Enter"), defaults, null));
        }
        List<Submission> all = new ArrayList<>();
        for (Element button : buttons) {
            boolean main = button.is(MAIN) || buttons.stream().noneMatch(other -> other.is(MAIN));
            Submission plain = pressing(form, button, defaults, main ? null : "nothing else");
            all.add(plain);
            if (main) {
                choices(form).forEach(choice -> all.add(plain.with(choice)));
            }
        }
        return all;
    }

    private static Submission pressing(FormElement form, Element button, Map<String, String> defaults, String choice) {
        Map<String, String> fields = new LinkedHashMap<>(defaults);
        if (button.hasAttr("name")) {
            fields.put(button.attr("name"), button.attr("value"));
        }
        String action = button.hasAttr("formaction") ? button.attr("formaction") : form.attr("action");
        String method = button.hasAttr("formmethod") ? button.attr("formmethod") : form.attr("method");
        URI target = action.isEmpty() ? URI.create(form.baseUri()) : URI.create(form.baseUri()).resolve(action);
        boolean post = method.equalsIgnoreCase("post");
        return new Submission(post,
                target.getRawPath() + (post && target.getRawQuery() != null ? "?" + target.getRawQuery() : ""),
                button.text(), choice, fields);
    }

    private static Stream<Element> choices(FormElement form) {
        return form.select(
                "select option:not([selected]), input[type=radio]:not([checked]), input[type=checkbox]:not([checked])")
                .stream().filter(choice -> !choice.hasAttr("disabled") && choice.closest("fieldset[disabled]") == null)
                .filter(choice -> !choice.is("option") || OPTIONS.contains(choice.closest("select").attr("name")));
    }

    private Submission with(Element choice) {
        String name = (choice.is("option") ? choice.closest("select") : choice).attr("name");
        Map<String, String> changed = new LinkedHashMap<>(fields);
        changed.put(name, choice.hasAttr("value") ? choice.attr("value") : "on");
        return new Submission(post, path, button, name + "=" + changed.get(name), changed);
    }

    String label() {
        return choice == null ? button : button + " with " + choice;
    }

    /** Returns the address that a form with the method GET opens. */
    String link() {
        return path + "?" + fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }
}
