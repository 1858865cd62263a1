package dev.roster.console.layout;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/** The address of a page with its filters, from which links to the same page with other filters are made. */
public record Address(String path, Map<String, String> query) {

    /** A page of a namespace. */
    public static Address of(String namespace, String... segments) {
        return new Address(Stream.concat(Stream.of(namespace), Stream.of(segments)).map(Address::encode)
                .collect(Collectors.joining("/", "/console/ns/", "")), Map.of());
    }

    /** This address with a parameter, or without it if the value is null or empty. */
    public Address with(String name, @Nullable Object value) {
        Map<String, String> changed = new LinkedHashMap<>(query);
        if (value == null || value.toString().isEmpty()) {
            changed.remove(name);
        } else {
            changed.put(name, value.toString());
        }
        return new Address(path, changed);
    }

    /** This address with some parameters of a request, as far as they are not blank. */
    public Address withSent(Map<String, String> sent, String... names) {
        Address result = this;
        for (String name : names) {
            result = result.with(name, Forms.textOrNull(sent.get(name)));
        }
        return result;
    }

    /** The value of a parameter, empty if it is not there. */
    public String value(String name) {
        return query.getOrDefault(name, "");
    }

    @Override
    public String toString() {
        return query.isEmpty()
                ? path
                : query.entrySet().stream().map(one -> one.getKey() + "=" + encode(one.getValue()))
                        .collect(Collectors.joining("&", path + "?", ""));
    }

    private static String encode(String text) {
        return UriUtils.encode(text, StandardCharsets.UTF_8);
    }
}
