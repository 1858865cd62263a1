package dev.roster.server.settings;

import dev.roster.server.protocol.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The tables of {@link IneffectiveSettings}: when a property is ignored, and which properties restrict access. */
final class SettingRules {
    /** Spring Boot's properties whose misspelling is looked for too. */
    static final List<String> SPRING_RESTRICTIONS = List.of("server.ssl.client-auth",
            "management.server.ssl.client-auth", "management.server.address");

    private static final String REMOVE = "Remove what is not needed.";

    private final Binder binder;
    private final Program program;
    private final List<GivenSetting> given;
    private final List<Rule> rules = new ArrayList<>();

    /**
     * Creates the tables for one start.
     *
     * @param given the settings with known names and a value
     */
    SettingRules(Environment environment, Program program, List<GivenSetting> given) {
        this.binder = Binder.get(environment);
        this.program = program;
        this.given = List.copyOf(given);
        switch (program) {
            case SERVER -> {
                webServer();
                console();
                access();
                cluster();
                protocols();
                features();
            }
            case AGENT -> agent();
            case CONSOLE -> {
                warn(true, "the standalone console reads only roster.console", "roster", "!roster.console");
                webServer();
                console();
            }
        }
    }

    /**
     * A reason why properties are ignored.
     *
     * @param prefixes beginnings of their names; one that starts with {@code !} is an exception
     */
    record Rule(List<String> prefixes, String reason, String action, boolean stopsStart) {
        boolean covers(GivenSetting setting) {
            String letters = setting.letters();
            List<String> matching = prefixes.stream().filter(prefix -> letters.startsWith(GivenSetting.letters(prefix)))
                    .toList();
            return !matching.isEmpty() && matching.stream().noneMatch(prefix -> prefix.startsWith("!"));
        }
    }

    /** Returns the rules whose condition holds. The first that covers a setting counts. */
    List<Rule> applying() {
        return rules;
    }

    private void webServer() {
        boolean exposed = !List.of("127.0.0.1", "localhost", "::1").contains(value("server.address"))
                || isOff("roster.security.enabled");
        tls("server.ssl", exposed);
        boolean ownPort = hasManagementPort();
        refuse(!ownPort && value("management.server.ssl.client-auth").equals("need") && exposed
                && !value("management.server.port").startsWith("-") && !value("server.ssl.client-auth").equals("need"),
                "Actuator has no port of its own",
                "Set management.server.port, or use server.ssl.client-auth.", "management.server.ssl.client-auth");
        warn(!ownPort, "Actuator has no port of its own (management.server.port)", "management.server.ssl");
        tls("management.server.ssl", true);
        refuse(!List.of("", "none").contains(value("server.forward-headers-strategy")) && exposed,
                "the web server is Jetty, which accepts forwarded headers from every address",
                program == Program.CONSOLE
                        ? "Let only the proxy reach this port, and remove the setting."
                        : "Move the proxy's networks to roster.http.trusted-proxies, and remove server.forward-headers-strategy.",
                "server.tomcat.remoteip.internal-proxies", "server.tomcat.remoteip.trusted-proxies");
        warn(true, "the web server is Jetty", "server.tomcat");
        warn(true, "Roster has its own users (docs/operating/security.md)", "spring.security");
    }

    private void tls(String ssl, boolean exposed) {
        boolean off = isOff(ssl + ".enabled");
        String clientAuth = value(ssl + ".client-auth");
        boolean asks = !List.of("", "none").contains(clientAuth);
        refuse(off && exposed && clientAuth.equals("need"),
                ssl + ".enabled is false, so clients would connect without a certificate",
                "Switch TLS on, or remove the setting.", ssl + ".client-auth");
        warn(off, ssl + ".enabled is false", ssl, "!" + ssl + ".enabled");
        String bundle = value(ssl + ".bundle");
        // Without a truststore in the bundle, any certificate of a public authority would be accepted.
        refuse(!bundle.isEmpty() && asks && !has("spring.ssl.bundle.pem." + bundle + ".truststore")
                && !has("spring.ssl.bundle.jks." + bundle + ".truststore"),
                ssl + ".bundle replaces it, so other authorities would be trusted for client certificates",
                "Move the authority into the truststore of the bundle.", ssl + ".trust");
        warn(!bundle.isEmpty(), ssl + ".bundle replaces it", ssl + ".trust", ssl + ".certificate", ssl + ".key",
                ssl + ".ciphers", ssl + ".enabled-protocols", ssl + ".protocol");
        warn(!asks, "clients are not asked for a certificate (" + ssl + ".client-auth)", ssl + ".trust");
        warn(has(ssl + ".certificate"), ssl + ".certificate replaces it", ssl + ".key-store",
                "!" + ssl + ".key-store-type");
    }

    private void console() {
        warn(isOff("roster.console.enabled"), "roster.console.enabled is false", "roster.console",
                "!roster.console.enabled");
        needs("roster.console.oidc.issuer", "roster.console.oidc");
        needsHttps("roster.console.server-url", "roster.console.ssl-bundle");
        refuseCredentials("roster.console.server-url", "roster.console.oidc.issuer");
    }

    private void access() {
        warn(isOff("roster.security.enabled"), "security is off, so every local caller is an admin",
                "roster.security", "!roster.security.enabled", "roster.protocol.anonymous",
                "roster.protocol.nacos.anonymous");
        needs("roster.security.oidc.issuer", "roster.security.oidc");
        needs("roster.security.oidc.cli.client-id", "roster.security.oidc.cli");
        needs("roster.security.kubernetes.issuer", "roster.security.kubernetes");
        needs("roster.security.ldap.urls", "roster.security.ldap");
        needs("roster.security.certificate.applications", "roster.security.certificate");
        refuseCredentials("roster.security.oidc.issuer", "roster.security.oidc.keys-uri", "roster.security.ldap.urls",
                "roster.security.oidc.userinfo-uri", "roster.security.kubernetes.issuer",
                "roster.security.kubernetes.keys-uri");
    }

    private void cluster() {
        warn(!has("roster.cluster.members") && !isOn("roster.cluster.joins-by-itself"),
                "a member without roster.cluster.members or members-from opens no member port", "roster.cluster.tls",
                "roster.cluster.join-token", "roster.cluster.bind-address");
        needs("roster.cluster.members-from", "roster.cluster.expected-members");
        warn(!value("roster.cluster.members-from").startsWith("http"),
                "roster.cluster.members-from is not a discovery URL", "roster.cluster.discovery");
        needsHttps("roster.cluster.members-from", "roster.cluster.discovery.ssl-bundle");
        warn(!isOn("roster.cluster.joins-by-itself"), "roster.cluster.joins-by-itself is false",
                "roster.deployment.pod-uid");
    }

    private void protocols() {
        // The launcher sets the offset for every member of a local cluster.
        needs("roster.protocol.enabled", "roster.protocol", "!roster.protocol.port-offset");
        for (Protocol protocol : Protocol.values()) {
            List<String> prefixes = new ArrayList<>(List.of("roster.protocol." + protocol.label()));
            if (speaks(Protocol.DNS)) {
                prefixes.add("!roster.protocol.consul.datacenter");
            }
            warn(!speaks(protocol), "roster.protocol.enabled does not name " + protocol.label(),
                    prefixes.toArray(String[]::new));
        }
        warn(values("roster.protocol.enabled").equals(List.of("dns")),
                "DNS admits clients by roster.protocol.dns.networks", "roster.protocol.anonymous");
        warn(!admitsAnonymous(), "roster.protocol.anonymous-role is none", "roster.protocol.anonymous-networks",
                "roster.protocol.nacos.anonymous-tenants");
        needs("roster.protocol.config.encrypt-key", "roster.protocol.config.encrypt-salt");
    }

    private void features() {
        warn(true, "only the agent reads it", "roster.agent");
        warn(!value("roster.audit.syslog.receiver").startsWith("tls:"),
                "roster.audit.syslog.receiver does not use TLS", "roster.audit.syslog.ssl-bundle");
        needs("roster.backup.to", "roster.backup");
        warn(!value("roster.backup.to").startsWith("s3:"), "roster.backup.to is a folder", "roster.backup.s3");
        warn(value("roster.backup.s3.endpoint").startsWith("http:"), "roster.backup.s3.endpoint does not use HTTPS",
                "roster.backup.s3.ca-file");
        warn(!has("roster.federation.follow"), "no data center follows or is followed",
                "roster.federation.broken-after");
        warn(isOff("roster.lease.hold-back.enabled"), "roster.lease.hold-back.enabled is false",
                "roster.lease.hold-back", "!roster.lease.hold-back.enabled");
        needs("roster.notifications.receivers", "roster.notifications");
        refuse(!has("roster.secrets.transit.address"),
                "roster.secrets.transit.address is not set, so a local master key would be used",
                "Set that, or remove the rest.", "roster.secrets.transit");
        refuse(!has("roster.secrets.aws-kms.key"),
                "roster.secrets.aws-kms.key is not set, so a local master key would be used",
                "Set that, or remove the rest.", "roster.secrets.aws-kms");
        needsHttps("roster.secrets.transit.address", "roster.secrets.transit.ca-file");
        needs("roster.tracing.endpoint", "roster.tracing");
        needsHttps("roster.tracing.endpoint", "roster.tracing.ssl-bundle");
    }

    private void agent() {
        // The image sets the data directory for whatever runs in it.
        warn(true, "the agent does not read it", "roster", "!roster.agent", "!roster.data-dir", "!roster.protocol.dns",
                "!roster.protocol.consul.datacenter", "server.ssl", "management.server");
        warn(!isOn("roster.agent.dns"), "roster.agent.dns is false", "roster.protocol");
        needsHttps("roster.agent.servers", "roster.agent.ca-file");
        warn(!has("roster.agent.services") && !has("roster.agent.docker-socket") && !has("roster.agent.files"),
                "the agent registers and renders nothing", "roster.agent.namespace");
    }

    /** Returns the properties whose default allows more than a set value does, of the features that are on. */
    List<String> restrictions() {
        List<String> names = new ArrayList<>();
        if (program == Program.AGENT ? isOn("roster.agent.dns") : program == Program.SERVER && speaks(Protocol.DNS)) {
            names.addAll(List.of("roster.protocol.dns.services", "roster.protocol.dns.namespace"));
        }
        if (program != Program.AGENT && has("server.ssl") && !isOff("server.ssl.enabled")) {
            names.add("server.ssl.client-auth");
        }
        if (program != Program.AGENT && hasManagementPort()) {
            names.addAll(List.of("management.server.address", "management.server.ssl.client-auth"));
        }
        if (program != Program.SERVER) {
            return names;
        }
        names.addAll(List.of("roster.check.denied-addresses", "roster.git.allowed-urls", "roster.console.enabled",
                "roster.notifications.receivers.*.namespaces", "roster.notifications.receivers.*.events"));
        if (has("roster.security.oidc.issuer")) {
            names.addAll(List.of("roster.security.oidc.groups", "roster.security.oidc.name-claim"));
        }
        if (has("roster.security.kubernetes.issuer")) {
            names.add("roster.security.kubernetes.audience");
        }
        if (has("roster.security.ldap.urls")) {
            Stream.of("base", "people-base", "people-filter", "groups", "groups-base", "groups-filter")
                    .forEach(name -> names.add("roster.security.ldap." + name));
        }
        if (admitsAnonymous()) {
            Stream.of(Protocol.values()).filter(this::speaks)
                    .forEach(protocol -> names.add("roster.protocol." + protocol.label() + ".namespace"));
        }
        return names;
    }

    /** Returns whether a property would restrict access with this value, and is not set. */
    boolean isMissingRestriction(String name, String value) {
        return !List.of("true", "none").contains(value.toLowerCase(Locale.ROOT))
                && given.stream().noneMatch(setting -> setting.letters().equals(GivenSetting.letters(name)))
                && restrictions().stream().anyMatch(restriction -> name.matches(restriction.replace("*", "[^.]+")));
    }

    /** Returns whether a setting is Spring Boot's, and no misspelling of one of {@link #SPRING_RESTRICTIONS}. */
    static boolean isSpringProperty(GivenSetting setting) {
        return Stream.of("server.", "management.", "spring.").anyMatch(setting.path()::startsWith)
                && SPRING_RESTRICTIONS.stream().noneMatch(name -> PropertyNames.isMisspelling(setting, name));
    }

    private void needs(String feature, String... prefixes) {
        if (!has(feature)) {
            rules.add(new Rule(List.of(prefixes), feature + " is not set", "Set that, or remove the rest.", false));
        }
    }

    private void needsHttps(String urls, String trust) {
        warn(values(urls).stream().noneMatch(url -> url.startsWith("https:")), urls + " does not use HTTPS", trust);
    }

    /** For URLs that are logged when their host is unreachable. */
    private void refuseCredentials(String... urls) {
        for (String name : urls) {
            refuse(values(name).stream().anyMatch(url -> url.matches("(?s)\\w+://[^/]*@.*")),
                    "its URL has credentials, which are never sent and would be logged", "Remove them from the URL.",
                    name);
        }
    }

    private void warn(boolean ignored, String reason, String... prefixes) {
        if (ignored) {
            rules.add(new Rule(List.of(prefixes), reason, REMOVE, false));
        }
    }

    private void refuse(boolean ignored, String reason, String action, String... prefixes) {
        if (ignored) {
            rules.add(new Rule(List.of(prefixes), reason, action, true));
        }
    }

    private boolean hasManagementPort() {
        String port = value("management.server.port");
        return port.equals("0") || (port.matches("\\d+") && !port.equals(value("server.port")));
    }

    private boolean speaks(Protocol protocol) {
        return values("roster.protocol.enabled").contains(protocol.label());
    }

    private boolean admitsAnonymous() {
        return !List.of("", "none").contains(value("roster.protocol.anonymous-role"));
    }

    private boolean has(String prefix) {
        return given.stream().anyMatch(setting -> setting.letters().startsWith(GivenSetting.letters(prefix)));
    }

    private boolean isOn(String name) {
        return List.of("true", "on", "yes", "1").contains(value(name));
    }

    private boolean isOff(String name) {
        return List.of("false", "off", "no", "0").contains(value(name));
    }

    private String value(String name) {
        return String.join(",", values(name));
    }

    /** Returns the elements of a property, in lower case. */
    private List<String> values(String name) {
        return binder.bind(name, Bindable.listOf(String.class)).orElseGet(List::of).stream()
                .map(value -> value.strip().toLowerCase(Locale.ROOT)).toList();
    }
}
