package dev.roster.console.stores;

import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.GatewayException;
import dev.roster.internal.ReferenceSyntax;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The published references of an item, with their states. */
public record References(List<ReferenceStatus> all) {
    static final String PATH = "/namespaces/{namespace}/secret-references";

    /** Calls the server only if one of the texts that the page shows may have a reference. */
    public static References of(Api api, String namespace, String item, Stream<String> texts) {
        try {
            return new References(texts.anyMatch(text -> ReferenceSyntax.count(text) > 0)
                    ? api.all(ApiCall.get(PATH, namespace).query("item", item), ReferenceStatus.class).toList()
                    : List.of());
        } catch (GatewayException e) {
            // A page with unpublished work must not fail for a chip.
            return new References(List.of());
        }
    }

    /** Returns the status of a value, null if it is no published reference. */
    public @Nullable ReferenceStatus find(@Nullable String value) {
        String wanted = value == null || !ReferenceSyntax.isReference(value) ? "" : key(value);
        return all.stream().filter(one -> key(one.reference()).equals(wanted)).findFirst().orElse(null);
    }

    /** A status has its reference without the optional colon and needless slashes. */
    private static String key(String reference) {
        return reference.strip().replaceAll("(?<=})[:/]+|/(?=[/#]|$)", "");
    }
}
