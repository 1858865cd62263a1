package dev.roster.console.session;

import jakarta.servlet.http.HttpServletRequest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/**
 * Where to go on after a detour (signing in, switching the language), given by the browser and therefore checked: only pages of the
 * console, never another site.
 */
public final class Destination {
    /** Where everybody starts. */
    public static final String START = "/console";
    /**
     * A path of the console as its pages have it, with a query perhaps. In the path nothing is encoded, empty, a step upwards or a
     * parameter, since the web server refuses to send anybody there; in the query there is printable ASCII without what Spring or
     * browsers read as more than text: backslash, braces, bar.
     */
    private static final Pattern PAGE = Pattern
            .compile("/console(?:/[\\w~:@$!*,=-][\\w.~:@$!*,=-]*)*+/?(?:\\?[!-\\[\\]-z~]*)?");
    private static final Pattern DETOUR = Pattern.compile("/console/(?:sign-|preferences).*");
    /** A longer one may not fit into the header of a redirect. */
    private static final int MAX_LENGTH = 4000;

    private Destination() {}

    private static boolean isPage(String wanted) {
        return wanted.length() <= MAX_LENGTH && PAGE.matcher(wanted).matches();
    }

    /** {@code wanted} if it is a page of the console, else the start. */
    public static String checked(@Nullable String wanted) {
        return wanted != null && isPage(wanted) && !DETOUR.matcher(wanted).matches() ? wanted : START;
    }

    /** {@code wanted} if it is a page of the console, the sign-in page included, else the start. */
    public static String checkedForStrangers(@Nullable String wanted) {
        return wanted != null && isPage(wanted) ? wanted : START;
    }

    /** The page from which {@code request} comes; the start if the browser does not say, or if that is the answer to a form like it. */
    public static String before(HttpServletRequest request) {
        String carried = request.getParameter("returnTo");
        String referrer = carried == null || carried.isEmpty() ? request.getHeader(HttpHeaders.REFERER) : carried;
        String page = referrer == null ? START : referrer.replaceFirst("^https?://[^/]+", "");
        return page.equals(request.getRequestURI()) ? START : checked(page);
    }

    /** The page that {@code request} asks for; the start if it is not one that can be asked for again. */
    public static String of(HttpServletRequest request) {
        if (!"GET".equals(request.getMethod())) {
            return START;
        }
        String path = request.getRequestURI().substring(request.getContextPath().length());
        return checked(request.getQueryString() == null ? path : path + "?" + request.getQueryString());
    }
}
