package dev.roster.console.session;

import dev.roster.console.provider.IdentityProvider;
import dev.roster.console.provider.ProviderException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.logout.LogoutHandler;
import org.springframework.security.web.authentication.logout.LogoutSuccessHandler;
import org.springframework.security.web.authentication.logout.SimpleUrlLogoutSuccessHandler;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Signs people out at the provider as well, or the next who sits at the browser would be let in without a question. The browser is led there
 * by a page of its own: forms of the console lead to the console only, as its content security policy says.
 */
final class ProviderSignOut implements LogoutHandler, LogoutSuccessHandler {
    private static final Logger log = LoggerFactory.getLogger(ProviderSignOut.class);
    private static final String PAGE = """
            <!doctype html>
            <html lang="en"><head><title>Roster</title><link rel="icon" href="data:,"></head><body></body></html>
            """;
    static final String ADDRESS = "dev.roster.console.session.sign-out";
    static final String FORM = "/console/sign-out/provider";

    /** With the other headers it fits nginx's default buffer of 4 KiB. A longer request is sent as a form. */
    private static final int MAX_ADDRESS = 2800;
    private static final String LEFT = SignInController.PAGE + "?left";

    private final IdentityProvider provider;
    private final SimpleUrlLogoutSuccessHandler others = new SimpleUrlLogoutSuccessHandler();

    ProviderSignOut(IdentityProvider provider) {
        this.provider = provider;
        others.setDefaultTargetUrl(LEFT);
    }

    /** While there is a session. */
    @Override
    public void logout(HttpServletRequest request, HttpServletResponse response,
            @Nullable Authentication authentication) {
        URI back = ServletUriComponentsBuilder.fromContextPath(request).path(SignInController.PAGE).query("left")
                .build()
                .toUri();
        try {
            ConsoleSession.of(request).map(session -> session.copy().data().provider())
                    .flatMap(tokens -> provider.signOut(tokens, back))
                    .ifPresent(address -> request.setAttribute(ADDRESS, address));
        } catch (ProviderException e) {
            log.info("A user has signed out, and cannot be signed out at the provider: {}", e.getMessage());
        }
    }

    /** When there is none any more. */
    @Override
    public void onLogoutSuccess(HttpServletRequest request, HttpServletResponse response,
            @Nullable Authentication authentication) throws IOException, ServletException {
        if (!(request.getAttribute(ADDRESS) instanceof URI address)) {
            others.onLogoutSuccess(request, response, authentication);
            return;
        }
        if (address.toString().length() > MAX_ADDRESS) {
            request.getRequestDispatcher(FORM).forward(request, response);
            return;
        }
        response.setHeader("Refresh", "0; url=" + address);
        response.setContentType(MediaType.TEXT_HTML_VALUE);
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        response.getWriter().write(PAGE);
    }
}
