package dev.roster.server.api.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.problem.ProblemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the parameters {@code instance}, {@code address} and {@code label}, which identify a client. */
final class ClientParameters {
    private ClientParameters() {}

    /**
     * Reads the client that a caller asks about. A missing address does not default to the caller's own.
     *
     * @param side prefix of the parameter names, may be empty
     */
    static GrayClient read(String side, @Nullable String instance, @Nullable String address,
            @Nullable List<String> labels) {
        try {
            return new GrayClient(instance, address, labels(named(side, "label"), labels));
        } catch (InvalidArgumentException e) {
            String field = e.field().equals("labels") ? "label" : e.field();
            throw ProblemException.invalidArgument(named(side, field), e.value(), e.expected());
        }
    }

    /** Reads labels, each as {@code name=value}. */
    static Map<String, String> labels(String parameter, @Nullable List<String> given) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (String label : given == null ? List.<String>of() : given) {
            int equals = label.indexOf('=');
            if (equals < 1) {
                throw ProblemException.invalidArgument(parameter, label, "a name and a value, such as zone=eu-1a");
            }
            labels.put(label.substring(0, equals), label.substring(equals + 1));
        }
        return labels;
    }

    private static String named(String side, String parameter) {
        return side.isEmpty()
                ? parameter
                : side + parameter.substring(0, 1).toUpperCase(Locale.ROOT) + parameter.substring(1);
    }
}
