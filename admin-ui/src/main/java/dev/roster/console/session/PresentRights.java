package dev.roster.console.session;

import dev.roster.api.security.Identity;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.GatewayException;
import jakarta.servlet.http.HttpServletRequest;

/** What the signed-in user may do at present. It is asked for once for each page, since admins may change it while a session goes on. */
public final class PresentRights {
    private static final String ATTRIBUTE = PresentRights.class.getName();

    private PresentRights() {}

    /** Returns it; if the server does not answer, what it was before, since the page says by itself that the server is away. */
    public static Rights of(ConsoleUser user, HttpServletRequest request, Gateway gateway) {
        if (request.getAttribute(ATTRIBUTE) instanceof Rights known) {
            return known;
        }
        Rights rights;
        try {
            rights = Rights.of(gateway.api(user.token()).ask(ApiCall.get("/identity"), Identity.class));
            remember(rights, request);
        } catch (GatewayException e) {
            rights = before(user, request);
        }
        request.setAttribute(ATTRIBUTE, rights);
        return rights;
    }

    /** Returns what it was when the server was asked last. */
    public static Rights before(ConsoleUser user, HttpServletRequest request) {
        if (request.getAttribute(ATTRIBUTE) instanceof Rights known) {
            return known;
        }
        return ConsoleSession.of(request).map(session -> (Rights) session.cache().get(ATTRIBUTE))
                .orElseGet(() -> Rights.of(user.role()));
    }

    private static void remember(Rights rights, HttpServletRequest request) {
        ConsoleSession.of(request).ifPresent(session -> session.cache().put(ATTRIBUTE, rights));
    }
}
