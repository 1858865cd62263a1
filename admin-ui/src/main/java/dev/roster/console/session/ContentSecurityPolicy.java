package dev.roster.console.session;

import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** What pages may load. Nothing from elsewhere, nothing inline: an injected script or style would not run. */
@Component("consolePolicy")
public final class ContentSecurityPolicy {
    static final String DEFAULT = directives("");
    private static final int NONCE_BYTES = 18;

    private final SecureRandom random = new SecureRandom();

    ContentSecurityPolicy() {}

    /**
     * Returns a new nonce, and allows style elements that have it on the page being rendered. CodeMirror adds one. A
     * template calls this once, in its head, before the response is committed.
     */
    public String styleNonce() {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        String nonce = Base64.getUrlEncoder().encodeToString(bytes);
        HttpServletResponse response = ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes())
                .getResponse();
        Objects.requireNonNull(response).setHeader("Content-Security-Policy", directives(" 'nonce-" + nonce + "'"));
        return nonce;
    }

    /** Browsers apply it to redirects too, and a provider may pass the request on to another one. */
    static String withFormTo(URI provider) {
        return DEFAULT.replace("form-action 'self'",
                "form-action 'self' https: " + provider.getScheme() + "://" + provider.getRawAuthority());
    }

    private static String directives(String styleSources) {
        return "default-src 'none'; script-src 'self'; style-src 'self'" + styleSources + "; img-src 'self' data:; "
                + "connect-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";
    }
}
