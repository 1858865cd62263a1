package dev.roster.console.imports;

import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.layout.Download;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Offers imports and copies, and exports the namespace. */
@Controller
@RequestMapping("/console/ns/{ns}/imports")
class ImportsController {
    static final String PAGE = "console/imports/import";

    @GetMapping
    String open(@PathVariable String ns, Rights rights) {
        rights.require(Permission.READ_ITEMS, ns, "");
        return PAGE;
    }

    @GetMapping("/export")
    void export(@PathVariable String ns, Api api, HttpServletResponse response) throws IOException {
        Download.send(response, ns + ".zip", "application/zip",
                out -> api.download(
                        ApiCall.get("/namespaces/{namespace}/config-export", ns).patient(PreviewController.PATIENCE),
                        out));
    }
}
