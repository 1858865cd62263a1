package dev.roster.console.session;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.PathContainer;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.servlet.support.RequestContextUtils;

/**
 * The page from which a user came to a confirmation. The browser names it, and the fragment
 * {@code console/layout/parts :: cancel} carries it through the form. Controllers take it as a parameter.
 */
public record WayBack(HttpServletRequest request, HttpServletResponse response) {

    @ControllerAdvice("dev.roster.console")
    static class InEveryModel {
        @ModelAttribute(name = "wayBack", binding = false)
        WayBack wayBack(HttpServletRequest request, HttpServletResponse response) {
            return new WayBack(request, response);
        }
    }

    /** Returns its path and query; null if it is unknown, this page itself, or the response to a form. */
    public @Nullable String page() {
        String page = Objects.requireNonNullElse(request.getParameter("returnTo"),
                Objects.toString(request.getHeader(HttpHeaders.REFERER), "").replaceFirst("^https?://[^/]+", ""));
        String path = page.replaceFirst("\\?.*", "");
        return Destination.checked(page).equals(page) && !path.equals(request.getRequestURI()) && opens(path)
                ? page
                : null;
    }

    /**
     * Returns the redirect to it.
     *
     * @param gone paths that the action has made useless, with all below them
     */
    public String or(String otherwise, String... gone) {
        // The next page may be a confirmation too, and must not lead back to this one.
        response.setHeader("Referrer-Policy", "no-referrer");
        String page = page();
        return "redirect:" + (page == null || Stream.of(gone).anyMatch(path -> (page + "/").replace('?', '/')
                .startsWith(path + "/")) ? otherwise : page);
    }

    private boolean opens(String path) {
        return Objects.requireNonNull(RequestContextUtils.findWebApplicationContext(request))
                .getBean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class).getHandlerMethods()
                .keySet().stream().filter(info -> info.getMethodsCondition().getMethods().contains(RequestMethod.GET))
                .flatMap(info -> Objects.requireNonNull(info.getPathPatternsCondition()).getPatterns().stream())
                .anyMatch(pattern -> pattern.matches(PathContainer.parsePath(path)));
    }
}
