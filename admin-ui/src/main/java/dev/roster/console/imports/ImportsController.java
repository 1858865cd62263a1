package dev.roster.console.imports;

import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Download;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Takes an archive for its preview, and gives one of the namespace. */
@Controller
@RequestMapping("/console/ns/{ns}/imports")
class ImportsController {
    private static final String PAGE = "console/imports/import";

    private final Uploads uploads;

    ImportsController(Uploads uploads) {
        this.uploads = uploads;
    }

    @GetMapping
    String open(@PathVariable String ns, Rights rights) {
        rights.require(Role.READER, ns, Kind.ITEMS, "");
        return PAGE;
    }

    @PostMapping
    String receive(@PathVariable String ns, ConsoleUser user, Rights rights, HttpServletRequest request, Model model,
            HttpServletResponse response, RedirectAttributes redirect) throws IOException {
        rights.require(Role.EDITOR, ns, Kind.ITEMS, "");
        if (!uploads.takeTurn(user.name())) {
            Upload.discard(request);
            response.setStatus(HttpStatus.TOO_MANY_REQUESTS.value());
            model.addAttribute("flaw", "imports.flaw.busy");
            return PAGE;
        }
        Upload upload;
        try {
            upload = Upload.read(request).orElse(null);
        } finally {
            uploads.endTurn(user.name());
        }
        if (upload == null || upload.file().length == 0) {
            boolean large = request.getContentLengthLong() > Upload.MAX_BYTES;
            response.setStatus((large ? HttpStatus.CONTENT_TOO_LARGE : HttpStatus.BAD_REQUEST).value());
            model.addAttribute("flaw", large ? "imports.flaw.large" : "imports.flaw.file");
            return PAGE;
        }
        redirect.addAttribute("archive", uploads.keep(user.name(), upload));
        return "redirect:/console/ns/{ns}/imports/preview";
    }

    @GetMapping("/export")
    void export(@PathVariable String ns, Api api, HttpServletResponse response) throws IOException {
        Download.send(response, ns + ".zip", "application/zip",
                out -> api.download(
                        ApiCall.get("/namespaces/{namespace}/config-export", ns).patient(PreviewController.PATIENCE),
                        out));
    }
}
