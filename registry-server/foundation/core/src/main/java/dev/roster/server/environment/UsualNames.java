package dev.roster.server.environment;

import dev.roster.server.argument.NamespaceName;
import java.util.Arrays;

/** The order that a name such as {@code shop-staging} suggests. It is only the first value of a record. */
public final class UsualNames {

    public static final int PRODUCTION = 50;

    private UsualNames() {}

    static int order(NamespaceName name) {
        return Arrays.stream(name.value().replaceAll("\\b(pre|non)-prod(uction)?\\b", "preprod").split("-", -1))
                .mapToInt(word -> switch (word) {
                    case "development", "dev" -> 10;
                    case "test", "testing" -> 20;
                    case "qa" -> 30;
                    case "staging", "stage", "stg", "preprod", "pre", "uat" -> 40;
                    case "production", "prod", "prd", "live" -> PRODUCTION;
                    default -> 0;
                }).max().orElse(0);
    }
}
