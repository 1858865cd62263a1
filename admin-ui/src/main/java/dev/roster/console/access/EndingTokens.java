package dev.roster.console.access;

import dev.roster.api.security.Token;
import dev.roster.client.ApiCall;
import dev.roster.client.TokenLife;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.SessionToken;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Finds the tokens that have to be replaced soon, by the rule by which applications warn of them. */
final class EndingTokens {

    private EndingTokens() {}

    /** Returns the ids of those that end soon. */
    static Set<String> among(List<Token> tokens, Instant now) {
        return tokens.stream().filter(token -> endsSoon(token, now)).map(Token::id).collect(Collectors.toSet());
    }

    /** Returns the first end of each application of a namespace that has a token which ends soon. */
    static Map<String, Instant> byApplication(Api api, String namespace, Instant now) {
        String prefix = namespace + ":";
        Map<String, Instant> ends = new HashMap<>();
        api.all(ApiCall.get("/tokens"), Token.class).forEach(token -> {
            String application = token.application();
            if (application != null && application.startsWith(prefix) && endsSoon(token, now)) {
                ends.merge(application.substring(prefix.length()), TokenLife.of(token).end(),
                        BinaryOperator.minBy(Instant::compareTo));
            }
        });
        return ends;
    }

    private static boolean endsSoon(Token token, Instant now) {
        return !SessionToken.matches(token) && TokenLife.of(token).endsSoon(now);
    }
}
