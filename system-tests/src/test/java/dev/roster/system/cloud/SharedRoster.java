package dev.roster.system.cloud;

import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * The one Roster of a run that speaks all protocols but etcd. Its security is on, and clients without credentials have the
 * role editor. Test classes use it at the same time, so each keeps to names of its own.
 */
public record SharedRoster(RosterProcess process, ProtocolPorts ports) implements AutoCloseable {

    /** Of the values that a Config server encrypts. */
    static final String ENCRYPT_KEY = "shared-by-tests";

    private static SharedRoster start() {
        RosterProcessBuilder builder = RosterProcess.builder().property("roster.protocol.anonymous-role", "editor")
                .property("roster.protocol.config.labels", "compared/1=compared")
                .property("roster.protocol.config.encrypt-key", ENCRYPT_KEY)
                .property("roster.protocol.apollo.environment", "PRO")
                .property("roster.git.allowed-urls", "http://127.0.0.1:")
                .property("roster.git.allowed-addresses", "127.0.0.1");
        ProtocolPorts ports = ProtocolPorts.enable(builder);
        RosterProcess process = builder.build().start().awaitReady();
        // The process makes its client when first asked, which only one thread may do.
        process.client();
        return new SharedRoster(process, ports);
    }

    @Override
    public void close() {
        process.close();
    }

    /** Gives it as a parameter. It starts when it is first asked for; JUnit closes it after the last class. */
    public static final class Resolver implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SharedRoster.class;
        }

        @Override
        public SharedRoster resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(SharedRoster.class,
                    _ -> start(), SharedRoster.class);
        }
    }
}
