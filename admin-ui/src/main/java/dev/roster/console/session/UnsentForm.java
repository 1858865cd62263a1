package dev.roster.console.session;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;

/**
 * A form that was sent and not carried out, because the session had ended or the server was away. The next page carries its fields, so
 * nothing that was typed is lost, and the server keeps nothing for strangers. It is never carried out without another click.
 *
 * @param path where it was sent
 */
public record UnsentForm(String path, List<Field> fields) {
    /** The page that goes on with one. */
    public static final String PAGE = "/console/sign-in/unsent";
    /** The field that has the path, in forms that carry another. */
    private static final String PATH = "_unsent";
    private static final Set<String> OF_THE_CARRIER = Set.of(PATH, "_csrf", "username", "password");
    private static final Set<String> PASSWORDS = Set.of("password", "current", "repeated");
    private static final Pattern EDITOR = Pattern.compile("(/console/ns/[^/]+/editor)(?:/.*)?");

    public UnsentForm {
        fields = List.copyOf(fields);
    }

    /** One value of a form. */
    public record Field(String name, String value) {}

    /** The form that a request is, or carries. Those with a file or a password are not kept: no page may hold either. */
    public static Optional<UnsentForm> of(HttpServletRequest request) {
        String type = request.getContentType();
        if (!"POST".equals(request.getMethod()) || type == null
                || !type.startsWith(MediaType.APPLICATION_FORM_URLENCODED_VALUE)) {
            return Optional.empty();
        }
        String carried = request.getParameter(PATH);
        String path = Destination.checked(carried == null ? firstPath(request) : carried);
        // Any request body in the API explorer may contain a password.
        if (path.equals(Destination.START) || path.startsWith("/console/api/")
                || (carried == null && !Collections.disjoint(request.getParameterMap().keySet(), PASSWORDS))) {
            return Optional.empty();
        }
        return Optional.of(new UnsentForm(path, request.getParameterMap().entrySet().stream()
                .filter(field -> !OF_THE_CARRIER.contains(field.getKey()))
                .flatMap(field -> Stream.of(field.getValue()).map(value -> new Field(field.getKey(), value)))
                .toList()));
    }

    private static String firstPath(HttpServletRequest request) {
        String uri = request.getAttribute(RequestDispatcher.FORWARD_REQUEST_URI) instanceof String first
                ? first
                : request.getRequestURI();
        return uri.substring(request.getContextPath().length());
    }

    /** Where it is shown again without being carried out, if it comes from the editor. */
    public @Nullable String editor() {
        Matcher editor = EDITOR.matcher(path);
        return editor.matches() ? editor.group(1) : null;
    }

    /** The texts in it that people write, to be read and copied. */
    public List<Field> typed() {
        Set<String> texts = Set.of("content", "comment", "reason", "title", "description");
        return fields.stream().filter(field -> texts.contains(field.name()) && !field.value().isBlank()).toList();
    }
}
