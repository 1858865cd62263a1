package dev.roster.server.admission;

import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Credentials;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the {@code Authorization} header: Bearer (RFC 6750) or Basic (RFC 7617) in UTF-8. */
public final class AuthorizationHeader {

    private static final String ACCEPTED = "Send a token (Authorization: Bearer …) or name and password (Basic)";

    private AuthorizationHeader() {}

    /** Returns the credentials in a header, or throws {@link UnauthenticatedException} if it has neither form. */
    public static Credentials parse(String header) {
        int space = header.indexOf(' ');
        String scheme = space < 0 ? header : header.substring(0, space);
        String rest = space < 0 ? "" : header.substring(space + 1).strip();
        if (scheme.equalsIgnoreCase("Bearer") && !rest.isEmpty()) {
            return new Credentials.Bearer(rest);
        }
        if (scheme.equalsIgnoreCase("Basic")) {
            return basic(rest);
        }
        throw new UnauthenticatedException(ACCEPTED);
    }

    /** Returns the credentials in all such headers of a request, null if there is none. */
    public static @Nullable Credentials parse(List<String> headers) {
        if (headers.size() > 1) {
            throw new UnauthenticatedException("There is more than one Authorization header");
        }
        return headers.isEmpty() ? null : parse(headers.getFirst());
    }

    private static Credentials basic(String encoded) {
        try {
            String text = StandardCharsets.UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(Base64.getDecoder().decode(encoded))).toString();
            int colon = text.indexOf(':');
            if (colon >= 0) {
                return new Credentials.Password(text.substring(0, colon), text.substring(colon + 1));
            }
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw new UnauthenticatedException("The Authorization header is not valid Basic (RFC 7617) in UTF-8");
        }
        throw new UnauthenticatedException("The Authorization header has no colon between name and password");
    }
}
