package dev.roster.cli.run;

import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EffectiveDocument;
import dev.roster.api.config.EffectiveItem;
import dev.roster.api.config.EffectiveProperty;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.ApiCall;
import dev.roster.internal.EnvironmentNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The variables that the caller allows the configuration to set. Messages never have values, which may be secrets. */
final class VariableSelection {
    static final String OWN_PREFIX = "ROSTER_CLI_";

    /** The beginnings of variables that make common runtimes load code, or trust another host. */
    private static final List<String> RESERVED = List.of("JAVA_", "JDK_", "JVM_", "OPENJ9_", "IBM_JAVA_", "LOADER_",
            "CATALINA_", "MAVEN_", "GRADLE_", "LD_", "DYLD_", "GCONV_", "GLIBC_", "BASH_", "PROMPT_COMMAND", "NODE_",
            "NPM_", "PYTHON", "PIP_", "PERL", "RUBY", "GEM_", "BUNDLE_", "PHP_", "LUA_", "ERL_", "DOTNET_", "CORECLR_",
            "GIT_", "SSH_", "XDG_", "OPENSSL_", "SSL_CERT_", "CURL_", "REQUESTS_CA_", "HTTP_PROXY", "HTTPS_PROXY",
            "ALL_PROXY", "ROSTER_");

    private final List<String> patterns;

    VariableSelection(List<String> patterns) throws Refused {
        this.patterns = patterns;
        for (String pattern : patterns) {
            // A prefix is whole words, so none covers PATH, HOME or _JAVA_OPTIONS.
            if (!pattern.matches("[A-Z_][A-Z0-9_]*|[A-Z][A-Z0-9_]*_\\*")) {
                throw new Refused("--env=" + pattern + " is neither a name such as DB_URL nor a prefix such as DB_*.");
            }
            if (pattern.startsWith(OWN_PREFIX)) {
                throw new Refused("--env=" + pattern + " belongs to the command line itself. Choose another name.");
            }
            if (pattern.endsWith("*")
                    && RESERVED.stream().anyMatch(one -> pattern.startsWith(one) || covers(pattern, one))) {
                throw new Refused("--env=" + pattern + " covers variables that load code or redirect connections."
                        + " List the full names that editors of the configuration may set.");
            }
        }
    }

    private boolean isListed(String variable) {
        return patterns.stream().anyMatch(pattern -> covers(pattern, variable));
    }

    private static boolean covers(String pattern, String variable) {
        return pattern.endsWith("*") ? variable.startsWith(pattern.replace("*", "")) : variable.equals(pattern);
    }

    /** Returns an application's values by variable. */
    Map<String, String> read(NamespaceApi api, String application, @Nullable String profiles) throws Refused {
        ApiCall call = api.get("/effective-config").query("application", application).query("profiles", profiles)
                .query("asWritten", true);
        EffectiveConfig config = api.ask(call, EffectiveConfig.class);
        requireComplete(config);
        PropertyValues values = new PropertyValues(config.properties(),
                api.ask(call.query("secrets", "masked"), EffectiveConfig.class).properties());
        Map<String, String> sources = new HashMap<>();
        Map<String, String> variables = new TreeMap<>();
        for (EffectiveProperty property : config.properties()) {
            String variable = EnvironmentNames.of(property.name());
            if (isListed(variable)) {
                String other = sources.put(variable, property.name());
                if (other != null) {
                    throw new Refused("Both '" + other + "' and '" + property.name() + "' would set " + variable
                            + ". Rename one of them.");
                }
                variables.put(variable, values.of(property));
            }
        }
        // An override in another spelling must not take a variable away.
        for (EffectiveProperty property : config.properties()) {
            for (String variable : property.otherNames().stream().map(EnvironmentNames::of).toList()) {
                if (isListed(variable) && !variables.containsKey(variable)) {
                    variables.put(variable, values.of(property));
                }
            }
        }
        for (String pattern : patterns) {
            if (variables.keySet().stream().noneMatch(variable -> covers(pattern, variable))) {
                throw new Refused("None of the items " + config.items().stream().map(EffectiveItem::name).toList()
                        + " in namespace " + config.namespace() + " sets " + pattern + ". See 'config explain "
                        + config.application() + "'.");
            }
        }
        return variables;
    }

    private static void requireComplete(EffectiveConfig config) throws Refused {
        if (!config.complete()) {
            throw new Refused(config.application() + " has more properties than the " + config.properties().size()
                    + " that the server returns at once. Remove some.");
        }
        for (EffectiveDocument document : config.documents()) {
            String place = document.item() + ":" + document.line() + ": ";
            if (document.problem() != null) {
                throw new Refused(place + document.problem() + "; expected " + document.expected() + ".");
            }
            if (!document.open().isEmpty()) {
                throw new Refused(place + "Whether this document applies depends on " + document.open()
                        + ", which only a Spring application can decide. Activate it by a profile.");
            }
        }
    }
}
