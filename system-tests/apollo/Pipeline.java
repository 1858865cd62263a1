import com.ctrip.framework.apollo.Config;
import com.ctrip.framework.apollo.ConfigService;
import com.ctrip.framework.apollo.openapi.client.ApolloOpenApiClient;
import com.ctrip.framework.apollo.openapi.dto.NamespaceReleaseDTO;
import com.ctrip.framework.apollo.openapi.dto.OpenAppNamespaceDTO;
import com.ctrip.framework.apollo.openapi.dto.OpenItemDTO;
import com.ctrip.framework.apollo.openapi.dto.OpenNamespaceDTO;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A deployment pipeline on apollo-openapi. It prints what it gets, and what apollo-client sees of its releases. */
public final class Pipeline {

    private static final String APP = "solar";
    private static final String ENV = "PRO";
    private static final String CLUSTER = "east";
    private static final String NAMESPACE = "application";
    private static final ApolloOpenApiClient PORTAL = ApolloOpenApiClient.newBuilder()
            .withPortalUrl(System.getProperty("apollo.meta")).withToken(System.getProperty("token"))
            .withConnectTimeout(60_000).withReadTimeout(60_000).build();

    public static void main(String[] args) throws Exception {
        PORTAL.createItem(APP, ENV, CLUSTER, NAMESPACE, item("greeting", "hello"));
        PORTAL.createOrUpdateItem(APP, ENV, CLUSTER, NAMESPACE, item("paths[/a b???]", "1"));
        System.out.println("unpublished: " + PORTAL.getLatestActiveRelease(APP, ENV, CLUSTER, NAMESPACE));
        publish(CLUSTER, NAMESPACE);

        BlockingQueue<String> changes = new LinkedBlockingQueue<>();
        Config config = ConfigService.getAppConfig();
        config.addChangeListener(event -> changes.add(event.getChange("greeting").getNewValue()));
        System.out.println("client starts: " + config.getProperty("greeting", "none"));

        OpenItemDTO greeting = PORTAL.getItem(APP, ENV, CLUSTER, NAMESPACE, "greeting");
        greeting.setValue("salut");
        PORTAL.updateItem(APP, ENV, CLUSTER, NAMESPACE, greeting);
        PORTAL.removeItem(APP, ENV, CLUSTER, NAMESPACE, "paths[/a b???]", "ci");
        System.out.println("items: " + PORTAL.findItemsByNamespace(APP, ENV, CLUSTER, NAMESPACE, 0, 10).getTotal());
        System.out.println("locked: " + PORTAL.getNamespaceLock(APP, ENV, CLUSTER, NAMESPACE).isLocked());
        publish(CLUSTER, NAMESPACE);
        System.out.println("client after release: " + changes.take());
        PORTAL.rollbackRelease(ENV, PORTAL.getLatestActiveRelease(APP, ENV, CLUSTER, NAMESPACE).getId(), "ci");
        System.out.println("client after rollback: " + changes.take());

        OpenAppNamespaceDTO texts = new OpenAppNamespaceDTO();
        texts.setAppId(APP);
        texts.setName("texts");
        texts.setFormat("yml");
        texts.setDataChangeCreatedBy("ci");
        String file = PORTAL.createAppNamespace(texts).getName();
        PORTAL.createItem(APP, ENV, "default", file, item("content", "greeting: hi"));
        publish("default", file);
        for (OpenNamespaceDTO namespace : PORTAL.getNamespaces(APP, ENV, "default")) {
            String name = namespace.getNamespaceName();
            System.out.println(name + ": " + ConfigService.getConfig(name).getProperty("greeting", "none"));
        }
    }

    private static void publish(String cluster, String namespace) {
        NamespaceReleaseDTO release = new NamespaceReleaseDTO();
        release.setReleaseTitle("build 7");
        release.setReleasedBy("ci");
        System.out.println("released: "
                + new TreeMap<>(PORTAL.publishNamespace(APP, ENV, cluster, namespace, release).getConfigurations()));
    }

    private static OpenItemDTO item(String key, String value) {
        OpenItemDTO item = new OpenItemDTO();
        item.setKey(key);
        item.setValue(value);
        item.setDataChangeCreatedBy("ci");
        return item;
    }
}
