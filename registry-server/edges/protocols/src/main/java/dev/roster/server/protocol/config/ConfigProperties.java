package dev.roster.server.protocol.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.Secret;
import dev.roster.server.protocol.plugin.PortProperties;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Spring Cloud Config.
 *
 * @param port Port for HTTP; 0 picks a free port.
 * @param namespace Namespace of the items, for clients that name no label.
 * @param labels Namespaces that labels stand for, each as {@code label=namespace}. Branches that namespaces follow need no entry.
 * @param encryptKey Key of values that a Config server has encrypted: its {@code encrypt.key}, or a private RSA key in PEM. Without it
 *     they reach clients as they are.
 * @param encryptSalt Salt of those values, in hexadecimal digits.
 */
@ConfigurationPropertiesSource
public record ConfigProperties(@DefaultValue("8888") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace,
        @DefaultValue List<String> labels, @Nullable Secret encryptKey,
        @DefaultValue("deadbeef") String encryptSalt) implements PortProperties {

    public ConfigProperties {
        var _ = new NamespaceName(namespace);
        labels = List.copyOf(labels);
        var _ = read(labels);
        if (!encryptSalt.matches("(\\p{XDigit}{2})+")) {
            throw new IllegalArgumentException(
                    "encrypt-salt is " + encryptSalt + ", expected pairs of hexadecimal digits");
        }
    }

    /** Returns what {@link #labels} says. */
    public Map<String, NamespaceName> namespacesByLabel() {
        return read(labels);
    }

    private static Map<String, NamespaceName> read(List<String> labels) {
        Map<String, NamespaceName> namespaces = new HashMap<>();
        for (String entry : labels) {
            int sign = entry.lastIndexOf('=');
            if (sign < 1
                    || namespaces.put(entry.substring(0, sign), new NamespaceName(entry.substring(sign + 1))) != null) {
                throw new IllegalArgumentException(
                        "labels has " + entry + ", expected each label once, such as release/1.2=staging");
            }
        }
        return namespaces;
    }
}
