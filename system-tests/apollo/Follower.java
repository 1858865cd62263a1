import com.ctrip.framework.apollo.Config;
import com.ctrip.framework.apollo.ConfigService;

/** An application of Apollo that prints the greeting of each namespace, at its start and whenever it changes. */
public final class Follower {

    public static void main(String[] namespaces) throws Exception {
        for (String namespace : namespaces) {
            Config config = ConfigService.getConfig(namespace);
            config.addChangeListener(event -> System.out.println(namespace + ": "
                    + event.getChange("greeting").getOldValue() + " -> " + event.getChange("greeting").getNewValue()));
            System.out.println(namespace + ": " + config.getProperty("greeting", "none"));
        }
        // Ends with the test that has started it.
        System.in.read();
    }
}
