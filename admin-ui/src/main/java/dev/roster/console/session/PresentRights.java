package dev.roster.console.session;

import dev.roster.api.security.Permissions;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.gateway.RefusedException;
import jakarta.servlet.http.HttpServletRequest;

/** What the signed-in user may do at present. It is asked for once for each page, since admins may change it while a session goes on. */
public final class PresentRights {
    private static final String ATTRIBUTE = PresentRights.class.getName();
    private static final String DENIED = ATTRIBUTE + ".denied";

    private PresentRights() {}

    /** Returns it; if the server does not answer, what it was before, since the page says by itself that the server is away. */
    public static Rights of(ConsoleUser user, HttpServletRequest request, Gateway gateway) {
        if (request.getAttribute(ATTRIBUTE) instanceof Rights known) {
            return known;
        }
        Rights rights;
        try {
            rights = new Rights(gateway.api(user.token()).ask(ApiCall.get("/identity/permissions"), Permissions.class));
            remember(rights, request);
        } catch (GatewayException e) {
            if (e instanceof RefusedException refused && refused.status() == 401) {
                request.setAttribute(DENIED, refused);
            }
            rights = before(request);
        }
        request.setAttribute(ATTRIBUTE, rights);
        return rights;
    }

    /** As {@link #of}, but throws if the server denies the token, which ends the session. A template cannot do that. */
    static Rights require(ConsoleUser user, HttpServletRequest request, Gateway gateway) {
        Rights rights = of(user, request, gateway);
        if (request.getAttribute(DENIED) instanceof RefusedException denied) {
            throw denied;
        }
        return rights;
    }

    /** Returns what it was when the server was asked last. */
    public static Rights before(HttpServletRequest request) {
        if (request.getAttribute(ATTRIBUTE) instanceof Rights known) {
            return known;
        }
        return ConsoleSession.of(request).map(session -> (Rights) session.cache().get(ATTRIBUTE))
                .orElse(Rights.NONE);
    }

    private static void remember(Rights rights, HttpServletRequest request) {
        ConsoleSession.of(request).ifPresent(session -> session.cache().put(ATTRIBUTE, rights));
    }
}
