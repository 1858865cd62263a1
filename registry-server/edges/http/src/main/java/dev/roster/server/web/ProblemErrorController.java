package dev.roster.server.web;

import dev.roster.server.problem.ProblemReport;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorViewResolver;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.ModelAndView;

/**
 * Handles the container's error dispatch: errors sent by filters, and exceptions outside handlers. Responds with a
 * problem document, except to a console request that accepts HTML.
 */
@Controller
final class ProblemErrorController implements ErrorController {
    private final ProblemResolver resolver;
    private final ProblemWriter writer;
    private final List<ErrorViewResolver> views;

    ProblemErrorController(ProblemResolver resolver, ProblemWriter writer, List<ErrorViewResolver> views) {
        this.resolver = resolver;
        this.writer = writer;
        this.views = List.copyOf(views);
    }

    @RequestMapping("${spring.web.error.path:/error}")
    @Nullable
    ModelAndView error(HttpServletRequest request, HttpServletResponse response) throws IOException {
        // A direct request for this path is not a server error.
        HttpStatusCode status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) == null
                ? HttpStatus.NOT_FOUND
                : HttpStatusCode.valueOf(response.getStatus());
        String path = (String) request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI);
        ModelAndView page = path != null && ApiPaths.isForPrograms(path) ? null : page(request, status);
        if (page != null) {
            page.setStatus(status);
            return page;
        }
        Throwable cause = (Throwable) request.getAttribute(RequestDispatcher.ERROR_EXCEPTION);
        ProblemReport report = cause == null ? WebProblems.ofStatus(status) : resolver.report(cause);
        writer.write(request, response, report, cause);
        return null;
    }

    private @Nullable ModelAndView page(HttpServletRequest request, HttpStatusCode status) {
        String accept = request.getHeader("Accept");
        HttpStatus known = HttpStatus.resolve(status.value());
        if (accept == null || known == null || !accept.contains(MediaType.TEXT_HTML_VALUE)) {
            return null;
        }
        return views.stream()
                .map(resolver -> resolver.resolveErrorView(request, known, Map.of("status", status.value())))
                .filter(Objects::nonNull).findFirst().orElse(null);
    }
}
