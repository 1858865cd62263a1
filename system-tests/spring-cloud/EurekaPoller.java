import com.netflix.appinfo.ApplicationInfoManager;
import com.netflix.appinfo.DataCenterInfo;
import com.netflix.appinfo.InstanceInfo;
import com.netflix.discovery.DiscoveryClient;
import com.netflix.discovery.shared.Application;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.cloud.netflix.eureka.EurekaClientConfigBean;
import org.springframework.cloud.netflix.eureka.http.RestClientDiscoveryClientOptionalArgs;
import org.springframework.cloud.netflix.eureka.http.RestClientTransportClientFactories;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.client.RestClient;

/**
 * Netflix's client on Spring Cloud's transport, which polls once for each HTTP request in place of every 30 seconds. The answer has a
 * line with the calls that the poll made, and then a line for each instance in the client's copy of the registry.
 */
public final class EurekaPoller {

    private final List<String> calls = new ArrayList<>();
    private final Method refresh = ReflectionUtils.findMethod(DiscoveryClient.class, "refreshRegistry");
    private final DiscoveryClient client;

    private EurekaPoller(String urls) {
        EurekaClientConfigBean config = new EurekaClientConfigBean();
        config.setServiceUrl(Map.of("defaultZone", urls));
        config.setRegisterWithEureka(false);
        config.setRegistryFetchIntervalSeconds(86_400);
        var transport = new RestClientDiscoveryClientOptionalArgs(
                (tls, verifier) -> new HttpComponentsClientHttpRequestFactory(), this::notingCalls);
        InstanceInfo self = InstanceInfo.Builder.newBuilder().setAppName("poller").setHostName("localhost")
                .setDataCenterInfo(() -> DataCenterInfo.Name.MyOwn).build();
        client = new DiscoveryClient(new ApplicationInfoManager(null, self, null), config,
                new RestClientTransportClientFactories(transport), transport);
        refresh.setAccessible(true);
    }

    public static void main(String[] args) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        LoggingSystem.get(EurekaPoller.class.getClassLoader()).setLogLevel(null, LogLevel.WARN);
        var options = new SimpleCommandLinePropertySource(args);
        int port = Integer.parseInt(options.getProperty("server.port"));
        HttpServer server = HttpServer.create(new InetSocketAddress(options.getProperty("server.address"), port), 0);
        server.createContext("/", new EurekaPoller(options.getProperty("urls"))::poll);
        server.start();
        System.out.println("The poller is running for requests on port " + port);
    }

    private RestClient.Builder notingCalls() {
        return RestClient.builder().requestInterceptor((request, body, next) -> {
            var response = next.execute(request, body);
            calls.add((request.getURI().getPath().endsWith("delta") ? "delta " : "all ") + response.getStatusCode().value());
            return response;
        });
    }

    private void poll(HttpExchange exchange) throws IOException {
        calls.clear();
        ReflectionUtils.invokeMethod(refresh, client);
        List<String> lines = new ArrayList<>(List.of(String.join(", ", calls)));
        for (Application application : client.getApplications().getRegisteredApplications()) {
            application.getInstancesAsIsFromEureka().forEach(instance -> lines.add(
                    "%s/%s %s %d".formatted(application.getName(), instance.getId(), instance.getStatus(), instance.getPort())));
        }
        byte[] body = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
