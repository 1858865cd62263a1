package dev.roster.console.layout;

import dev.roster.api.environment.Environment;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.gateway.ServerLink;
import dev.roster.console.session.ConsoleUser;
import dev.roster.console.session.Cookies;
import dev.roster.console.session.PresentRights;
import dev.roster.console.session.Rights;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.env.PropertyResolver;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;
import org.springframework.web.util.UriComponentsBuilder;

/** Builds the frame of each page. Models get it by themselves; who renders an error asks for it. */
@ControllerAdvice("dev.roster.console")
public class Shells {
    static final String DEFAULT_NAMESPACE = "default";
    private static final String ENVIRONMENTS = Environments.class.getName();
    private static final String LAST_NAMESPACE = "ROSTER_NAMESPACE";
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?");

    private final Gateway gateway;
    private final ServerLink server;
    private final @Nullable URI manual;

    Shells(Gateway gateway, ServerLink server, PropertyResolver environment) {
        this.manual = environment.getProperty("roster.console.manual-url", URI.class);
        this.gateway = gateway;
        this.server = server;
    }

    /** Whether the server would take {@code name} for the name of a namespace. */
    public static boolean isNamespace(String name) {
        return NAMESPACE.matcher(name).matches();
    }

    /**
     * The frame of the page that answers {@code request}.
     *
     * @throws NoSuchEnvironmentException before any controller can write to an environment that does not exist
     */
    @ModelAttribute("shell")
    public Shell shell(HttpServletRequest request, HttpServletResponse response) {
        ConsoleUser user = user();
        Supplier<Rights> rights = user == null ? () -> Rights.NONE : () -> PresentRights.of(user, request, gateway);
        if (user != null) {
            readEnvironments(user, request, rights);
        }
        String namespace = namespace(request, rights);
        if (user != null && !namespace.equals(lastNamespace(request))) {
            response.addCookie(Cookies.of(LAST_NAMESPACE, namespace, "/", null, request));
        }
        return shell(request, user, rights, namespace,
                () -> user != null && rights.get().enter(namespace) ? counts(user, namespace) : Optional.empty());
    }

    /** The address of the manual, or null. */
    @ModelAttribute(name = "manual", binding = false)
    @Nullable
    URI manual() {
        return manual;
    }

    /** The frame of a page that says what went wrong: it asks the server for nothing, since that may be what went wrong. */
    public Shell shellWithoutServer(HttpServletRequest request) {
        ConsoleUser user = user();
        Supplier<Rights> rights = user == null ? () -> Rights.NONE : () -> PresentRights.before(request);
        String namespace = namespace(request, rights);
        return shell(request, user, rights, namespace, Optional::empty);
    }

    private Shell shell(HttpServletRequest request, @Nullable ConsoleUser user, Supplier<Rights> rights,
            String namespace, Supplier<Optional<OverviewCounts>> counts) {
        String path = request.getRequestURI().substring(request.getContextPath().length());
        String query = request.getQueryString();
        String here = "GET".equals(request.getMethod()) ? query == null ? path : path + "?" + query : null;
        return new Shell(user, rights, namespace, path,
                UriComponentsBuilder.newInstance().query(query).build().getQueryParams(), Theme.of(request),
                LocaleContextHolder.getLocale(),
                here, apiUrl(request), environments(request).orElseGet(() -> new Environments(List.of())), counts);
    }

    private static @Nullable ConsoleUser user() {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        return authentication != null && authentication.getPrincipal() instanceof ConsoleUser user ? user : null;
    }

    /** That of the page, unless it is missing or closed to the user: then the frame stays where its entries lead somewhere. */
    private static String namespace(HttpServletRequest request, Supplier<Rights> rights) {
        Optional<Environments> known = environments(request);
        return Stream.of(named(request).stream(), Stream.of(lastNamespace(request), DEFAULT_NAMESPACE),
                known.map(Environments::names).orElseGet(rights.get()::namespaces).stream()).flatMap(names -> names)
                .filter(name -> rights.get().enter(name) && known.map(all -> all.find(name).isPresent()).orElse(true))
                .findFirst().orElse(DEFAULT_NAMESPACE);
    }

    private static Optional<String> named(HttpServletRequest request) {
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                && variables.get("ns") instanceof String named && isNamespace(named)
                        ? Optional.of(named)
                        : Optional.empty();
    }

    private static String lastNamespace(HttpServletRequest request) {
        String last = Cookies.value(request, LAST_NAMESPACE);
        return isNamespace(last) ? last : DEFAULT_NAMESPACE;
    }

    private String apiUrl(HttpServletRequest request) {
        return server instanceof ServerLink.Remote remote
                ? remote.address().toString()
                : ServletUriComponentsBuilder.fromContextPath(request).build().toUriString();
    }

    /** Empty if the server has not listed them for this request. */
    private static Optional<Environments> environments(HttpServletRequest request) {
        return Optional.ofNullable((Environments) request.getAttribute(ENVIRONMENTS));
    }

    private void readEnvironments(ConsoleUser user, HttpServletRequest request, Supplier<Rights> rights) {
        Api api = gateway.api(user.token());
        ApiCall list = ApiCall.get("/environments");
        // The page of a namespace that is closed to the user names the missing right instead.
        Optional<String> named = named(request).filter(rights.get()::enter);
        try {
            Environments all = new Environments(api.list(list, Environment.class).items());
            if (named.isPresent() && all.find(named.get()).isEmpty()) {
                // It may just have been created on another member.
                all = new Environments(api.list(list.query("consistency", "linearizable"), Environment.class).items());
            }
            request.setAttribute(ENVIRONMENTS, all);
            if (named.isPresent() && all.find(named.get()).isEmpty()) {
                throw new NoSuchEnvironmentException(named.get());
            }
        } catch (GatewayException e) {
            // The page itself says that the server is down; a switcher with fewer names is no second message.
        }
    }

    private Optional<OverviewCounts> counts(ConsoleUser user, String namespace) {
        try {
            return Optional.of(gateway.api(user.token())
                    .ask(ApiCall.get("/namespaces/{ns}/overview", namespace).query("limit", 0), Overview.class)
                    .counts());
        } catch (GatewayException e) {
            // A page is of use without them.
            return Optional.empty();
        }
    }
}
