package dev.roster.server.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.web.servlet.HandlerMapping;

/** Distinguishes the paths for programs, whose errors are problem documents, from the console's pages. */
public final class ApiPaths {

    /** All paths of the API and of Actuator, as patterns of Spring Security. */
    static final String[] PATTERNS = {"/api/**", "/actuator/**"};

    private ApiPaths() {}

    /** Returns whether a request is for the API, the description of which is in {@code openapi.yaml}. */
    static boolean isApi(HttpServletRequest request) {
        return isBelow(request.getRequestURI(), "/api");
    }

    /** Returns whether errors at a path are answered by problem documents, whatever media type the request accepts. */
    public static boolean isForPrograms(String path) {
        return isBelow(path, "/api") || isBelow(path, "/actuator");
    }

    /** Returns the path pattern of the request's handler. */
    static String pattern(HttpServletRequest request) {
        return String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
    }

    /** Returns the variables of the path of a request whose handler was found, by name. */
    static Map<String, String> variables(HttpServletRequest request) {
        Map<String, String> variables = new TreeMap<>();
        if (request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> found) {
            found.forEach((name, value) -> variables.put(String.valueOf(name), String.valueOf(value)));
        }
        return variables;
    }

    private static boolean isBelow(String path, String root) {
        return path.startsWith(root) && (path.length() == root.length() || path.charAt(root.length()) == '/');
    }
}
