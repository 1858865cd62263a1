package dev.roster.spring.registration;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.catalina.connector.Connector;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.core.StandardEngine;
import org.apache.catalina.core.StandardHost;
import org.apache.catalina.core.StandardService;
import org.junit.jupiter.api.Test;

/** The choice among Tomcat's connectors. Nothing is started, so no port is bound. */
class TomcatContainerTest {
    private final StandardService service = new StandardService();
    private final StandardEngine engine = new StandardEngine();
    private final TomcatContainer tomcat;

    TomcatContainerTest() {
        StandardHost host = new StandardHost();
        host.setName("shop.example.org");
        engine.setDefaultHost(host.getName());
        engine.addChild(host);
        StandardContext context = new StandardContext();
        context.setPath("/shop");
        host.addChild(context);
        tomcat = new TomcatContainer(context, service);
    }

    private Connector add(String protocol, int port) {
        Connector connector = new Connector(protocol);
        connector.setPort(port);
        service.addConnector(connector);
        return connector;
    }

    @Test
    void prefersPlainHttpThatOtherMachinesReach() {
        add("AJP/1.3", 8009);
        assertThat(tomcat.connector(null, null)).isNull();

        add("HTTP/1.1", 8081).setProperty("address", "127.0.0.1");
        assertThat(tomcat.connector(null, null)).isEqualTo(new WarDeployment.Connector("127.0.0.1", 8081, false));

        add("HTTP/1.1", 8443).setProperty("SSLEnabled", "true");
        assertThat(tomcat.connector(null, null)).isEqualTo(new WarDeployment.Connector("", 8443, true));

        add("HTTP/1.1", 8080).setProperty("address", "0.0.0.0");
        add("HTTP/1.1", 8082);
        assertThat(tomcat.connector(null, null)).isEqualTo(new WarDeployment.Connector("", 8080, false));
    }

    @Test
    void takesTheConnectorThatThePropertiesDescribe() {
        add("HTTP/1.1", 8080);
        add("HTTP/1.1", 8443).setProperty("SSLEnabled", "true");

        assertThat(tomcat.connector(null, true)).isEqualTo(new WarDeployment.Connector("", 8443, true));
        assertThat(tomcat.connector(8443, null)).isEqualTo(new WarDeployment.Connector("", 8443, true));
    }

    @Test
    void namesAVirtualHostThatIsNotTheDefault() {
        add("HTTP/1.1", 8080);
        engine.setDefaultHost("localhost");

        assertThat(tomcat.connector(null, null))
                .isEqualTo(new WarDeployment.Connector("shop.example.org", 8080, false));
    }
}
