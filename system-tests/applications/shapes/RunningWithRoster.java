package shapes;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.spring.actuator.RosterEndpoint;
import dev.roster.spring.config.RosterConfigEvent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ApplicationListener;
import shapes.Documents.Document;
import shapes.Documents.Step;

/** The application under test with the starter. It publishes its own item, so its token must allow that. */
final class RunningWithRoster extends Running {

    private final String item = System.getProperty("spring.application.name");
    private final RosterClient publisher = RosterClient.builder().address(System.getProperty("roster.client.addresses"))
            .credentials(new Credentials.Token(System.getProperty("roster.client.token"))).build();
    private final BlockingQueue<RosterConfigEvent> events = new LinkedBlockingQueue<>();
    private long version;
    private Set<String> doubted = Set.of();

    @Override
    void start(List<Class<?>> beans, Document document) {
        version = publisher.configs().create(item, request(0, document)).version();
        run(beans, "roster:");
        context.addApplicationListener(ApplicationListener.forPayload((Object payload) -> {
            if (payload instanceof RosterConfigEvent event) {
                events.add(event);
            }
        }));
    }

    @Override
    RuntimeException apply(Step step) {
        if (step.local()) {
            return super.apply(step);
        }
        version = publisher.configs().publish(item, version, request(step.number(), step.document())).version();
        try {
            for (RosterConfigEvent event; (event = events.poll(2, TimeUnit.MINUTES)) != null;) {
                if (event.versions().getOrDefault(item, 0L) == version) {
                    return event instanceof RosterConfigEvent.Rejected rejected ? rejected.failure() : null;
                }
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        throw new IllegalStateException("neither applied nor rejected: " + step);
    }

    @Override
    Map<String, String> notInEffect() {
        Map<String, String> states = new TreeMap<>();
        context.getBean(RosterEndpoint.class).roster().configuration().stream().filter(known -> known.name().equals(item))
                .flatMap(known -> known.properties().stream())
                // While a new value is rejected, that state covers the one of the accepted value.
                .filter(property -> property.state().matches("needs_restart|unknown")
                        || (property.state().equals("rejected") && doubted.contains(property.name())))
                .forEach(property -> states.put(property.name(), property.state() + " (" + property.detail() + ")"));
        doubted = states.keySet();
        return states;
    }

    /** The comment makes each step a new version. */
    private static PublishRequest request(int step, Document document) {
        return new PublishRequest(ConfigFormat.YAML, "# step " + step + "\n" + Document.yaml(document.item()), null);
    }
}
