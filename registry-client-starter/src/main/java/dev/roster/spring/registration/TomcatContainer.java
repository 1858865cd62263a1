package dev.roster.spring.registration;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import org.apache.catalina.Container;
import org.apache.catalina.Context;
import org.apache.catalina.Engine;
import org.apache.catalina.Globals;
import org.apache.catalina.LifecycleState;
import org.apache.catalina.Service;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.jspecify.annotations.Nullable;

/** The standalone Tomcat in which the application is deployed. The Servlet API has no access to connectors. */
record TomcatContainer(Context context, Service service) {

    /** A compile-time constant, so reading it needs no class of Tomcat. */
    static final String RESOURCES_ATTRIBUTE = Globals.RESOURCES_ATTR;

    /** Returns the Tomcat behind the value of {@link #RESOURCES_ATTRIBUTE}; null if it is not Tomcat's. */
    static @Nullable TomcatContainer of(Object resources) {
        Service service = resources instanceof WebResourceRoot root ? Container.getService(root.getContext()) : null;
        return service == null ? null : new TomcatContainer(((WebResourceRoot) resources).getContext(), service);
    }

    /** Includes the version of a parallel deployment, as in {@code shop##2}. Empty for {@code ROOT}. */
    String applicationName() {
        return context.getName().isEmpty() ? "" : context.getBaseName();
    }

    /**
     * Returns the HTTP connector to register; null if there is none. Plain HTTP is preferred, because callers use an IP
     * address, which few certificates name.
     *
     * @param port the configured port, which selects its connector; null if there is none
     * @param secure whether TLS is configured, null if that is left open
     */
    WarDeployment.@Nullable Connector connector(@Nullable Integer port, @Nullable Boolean secure) {
        boolean tls = Boolean.TRUE.equals(secure);
        return Arrays.stream(service.findConnectors())
                .filter(one -> one.getState() != LifecycleState.FAILED
                        && one.getProtocolHandler() instanceof AbstractHttp11Protocol && portOf(one) > 0)
                .map(one -> new WarDeployment.Connector(hostOf(one), portOf(one), protocolOf(one).isSSLEnabled()))
                .min(Comparator.<WarDeployment.Connector, Boolean>comparing(one -> port == null || one.port() != port)
                        .thenComparing(one -> secure != null && one.tls() != tls)
                        .thenComparing(one -> InstanceHost.isLoopback(one.host()))
                        .thenComparing(WarDeployment.Connector::tls))
                .orElse(null);
    }

    /** A request to an IP address goes to the default host, so any other virtual host must be called by its name. */
    private String hostOf(Connector connector) {
        Container host = context.getParent();
        if (!host.getName().equalsIgnoreCase(((Engine) host.getParent()).getDefaultHost())) {
            return host.getName();
        }
        InetAddress address = protocolOf(connector).getAddress();
        return address == null || address.isAnyLocalAddress() ? "" : address.getHostAddress();
    }

    /** With {@code bindOnInit="false"}, the socket is bound only after the applications have started. */
    private static int portOf(Connector connector) {
        int bound = connector.getLocalPort();
        return bound > 0 ? bound : connector.getPortWithOffset();
    }

    private static AbstractHttp11Protocol<?> protocolOf(Connector connector) {
        return (AbstractHttp11Protocol<?>) connector.getProtocolHandler();
    }
}
