package dev.roster.console.session;

import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.provider.IdentityProvider;
import dev.roster.console.provider.IdentityProvider.Attempt;
import dev.roster.console.provider.ProviderException;
import dev.roster.console.session.AttemptCookie.Begun;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;
import org.springframework.web.util.UriComponentsBuilder;

/** Leads people to the identity provider, and lets them in when they come back. */
@Controller
@ConditionalOnProperty("roster.console.oidc.issuer")
class ProviderSignInController {
    static final String BEGIN = "/console/sign-in/provider";
    static final String DONE = "/console/sign-in/provider/done";
    private static final Logger log = LoggerFactory.getLogger(ProviderSignInController.class);

    private final IdentityProvider provider;
    private final SessionCookies cookies;
    private final Gateway gateway;

    ProviderSignInController(IdentityProvider provider, SessionCookies cookies, Gateway gateway) {
        this.provider = provider;
        this.cookies = cookies;
        this.gateway = gateway;
    }

    @GetMapping(BEGIN)
    String begin(@RequestParam(required = false) @Nullable String to, HttpServletRequest request,
            HttpServletResponse response, Model model) {
        Attempt attempt = Attempt.random();
        try {
            URI address = provider.signIn(attempt, back(request));
            AttemptCookie.write(new Begun(attempt, Destination.checked(to)), request, response);
            return "redirect:" + address;
        } catch (ProviderException e) {
            return failed(e, to, response, model);
        }
    }

    /** @param state shows that this browser has asked for the code: it may be that of somebody else otherwise */
    @GetMapping(DONE)
    String done(@RequestParam(required = false) @Nullable String code,
            @RequestParam(required = false) @Nullable String state,
            @RequestParam(required = false) @Nullable String error, HttpServletRequest request,
            HttpServletResponse response, Model model) {
        Begun begun = AttemptCookie.take(state, request, response).orElse(null);
        if (begun == null) {
            return problem("provider-late", HttpStatus.BAD_REQUEST, null, response, model);
        }
        String to = begun.to();
        if (code == null || code.isEmpty()) {
            log.info("The provider has let nobody in: {}", error);
            return problem("provider-refused", HttpStatus.FORBIDDEN, to, response, model);
        }
        try {
            cookies.open(TokenRefresh.signedIn(provider.finish(code, begun.attempt(), back(request)), gateway), request,
                    response);
            return "redirect:" + to;
        } catch (ProviderException e) {
            return failed(e, to, response, model);
        } catch (GatewayException e) {
            log.warn("Somebody has signed in at the provider, and the Roster server does not let them in: {}",
                    e.getMessage());
            return e instanceof RefusedException refused && refused.status() < 500
                    ? problem(refused.isBlocked() ? "blocked" : "provider-refused", HttpStatus.FORBIDDEN, to, response,
                            model)
                    : problem("away", HttpStatus.SERVICE_UNAVAILABLE, to, response, model);
        }
    }

    /** Sends a long sign-out request by POST, which every provider must accept (RP-Initiated Logout 1.0, section 2). */
    @PostMapping(ProviderSignOut.FORM)
    String signOut(@RequestAttribute(ProviderSignOut.ADDRESS) URI address, HttpServletResponse response, Model model) {
        UriComponentsBuilder endpoint = UriComponentsBuilder.fromUri(address);
        Map<String, String> fields = new TreeMap<>(endpoint.build().getQueryParams().toSingleValueMap());
        fields.keySet().retainAll(Set.of("id_token_hint", "client_id", "post_logout_redirect_uri"));
        fields.replaceAll((_, value) -> URLDecoder.decode(value, StandardCharsets.UTF_8));
        fields.keySet().forEach(endpoint::replaceQueryParam);
        response.setHeader("Content-Security-Policy", ContentSecurityPolicy.withFormTo(address));
        model.addAttribute("endpoint", endpoint.build().toUriString()).addAttribute("parameters", fields);
        return "console/session/sign-out";
    }

    private static String failed(ProviderException failure, @Nullable String to, HttpServletResponse response,
            Model model) {
        log.warn("Nobody can sign in at the provider: {}", failure.getMessage());
        return switch (failure) {
            case ProviderException.Away _ ->
                problem("provider-away", HttpStatus.SERVICE_UNAVAILABLE, to, response, model);
            case ProviderException.Refused _ ->
                problem("provider-refused", HttpStatus.FORBIDDEN, to, response, model);
        };
    }

    private static String problem(String problem, HttpStatus status, @Nullable String to, HttpServletResponse response,
            Model model) {
        response.setStatus(status.value());
        model.addAttribute("problem", problem);
        model.addAttribute("to", Destination.checked(to));
        model.addAttribute("provider", true);
        return SignInController.VIEW;
    }

    private static URI back(HttpServletRequest request) {
        return ServletUriComponentsBuilder.fromContextPath(request).path(DONE).build().toUri();
    }
}
