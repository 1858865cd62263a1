package dev.roster.server.api.security;

import dev.roster.api.Page;
import dev.roster.api.security.Token;
import dev.roster.server.security.Caller;
import dev.roster.server.security.TokenUses;
import dev.roster.server.security.Tokens;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.function.LongSupplier;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/** Answers the removal of a user or an account with the tokens that stay valid and should be replaced. */
@Component
record PersonRemoval(Tokens tokens, TokenUses uses) {

    /** @param removal returns the revision of its change */
    ResponseEntity<Page<Token>> run(Caller caller, String person, LongSupplier removal, HttpServletResponse response) {
        List<Token> remaining = tokens.issuedBy(caller, person).stream()
                .map(token -> WireSecurity.token(token, uses.find(token.id()))).toList();
        long revision = removal.getAsLong();
        RevisionHeader.set(response, revision);
        return remaining.isEmpty()
                ? ResponseEntity.noContent().build()
                : ResponseEntity.ok(new Page<>(revision, remaining, null));
    }
}
