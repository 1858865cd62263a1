package dev.roster.console.explorer;

import dev.roster.client.ApiCall;
import dev.roster.client.ApiResponse;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Shell;
import dev.roster.console.problems.NoSuchPageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages of the API explorer. */
@Controller
class ExplorerController {
    /** Limit (Console): Part of a response that the API explorer shows. */
    private static final int MAX_RESPONSE_BYTES = 256 * 1024;

    private @Nullable OpenApiDocument parsed;

    @GetMapping("/console/api")
    String list(@RequestParam(defaultValue = "") String q, Api api, Model model) throws IOException {
        List<Operation> all = document(api).operations();
        model.addAttribute("q", q).addAttribute("total", all.size()).addAttribute("groups",
                all.stream().filter(operation -> operation.matches(q))
                        .collect(Collectors.groupingBy(Operation::tag, LinkedHashMap::new, Collectors.toList())));
        return "console/explorer/list";
    }

    @GetMapping("/console/api/schemas/{name}")
    String schema(@PathVariable String name, Api api, Model model) throws IOException {
        model.addAttribute("schema", document(api).schema(name).orElseThrow(NoSuchPageException::new));
        return "console/explorer/schema";
    }

    @GetMapping("/console/api/{id}")
    String form(@PathVariable String id, Api api, Model model) throws IOException {
        return page(ApiRequest.example(operation(id, api), shell(model).namespace()), Map.of(), model);
    }

    /** Renders the response without a redirect: it may be large or secret, and is stored nowhere. */
    @PostMapping("/console/api/{id}")
    String send(@PathVariable String id, @RequestParam Map<String, String> form, Api api, Model model)
            throws IOException {
        ApiRequest request = new ApiRequest(operation(id, api), form);
        Map<String, String> errors = request.errors();
        if (errors.isEmpty()) {
            model.addAttribute("curl", request.curl(shell(model).apiUrl()));
            if (form.containsKey("send") && request.operation().sendable()) {
                ApiResponse response = api.exchange(request.call(), MAX_RESPONSE_BYTES);
                model.addAttribute("result", response).addAttribute("resultText", JsonText.indented(response.body()))
                        .addAttribute("headers", new TreeMap<>(response.headers().map()))
                        .addAttribute("maxKib", MAX_RESPONSE_BYTES / 1024);
            }
        }
        return page(request, errors, model);
    }

    private static String page(ApiRequest request, Map<String, String> errors, Model model) {
        model.addAttribute("operation", request.operation()).addAttribute("form", request.form())
                .addAttribute("errors", errors);
        return "console/explorer/operation";
    }

    private static Shell shell(Model model) {
        return (Shell) Objects.requireNonNull(model.getAttribute("shell"));
    }

    private Operation operation(String id, Api api) throws IOException {
        return document(api).operation(id).orElseThrow(NoSuchPageException::new);
    }

    /** Fetches it each time, since a standalone console outlives upgrades of its server. Only parsing is slow. */
    private OpenApiDocument document(Api api) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        api.download(ApiCall.get("/openapi").header("Accept", "application/yaml"), bytes);
        return parse(bytes.toString(StandardCharsets.UTF_8));
    }

    private synchronized OpenApiDocument parse(String yaml) {
        if (parsed == null || !parsed.isParsedFrom(yaml)) {
            parsed = new OpenApiDocument(yaml);
        }
        return parsed;
    }
}
