import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractFuzzyWatchEventWatcher;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.config.listener.ConfigFuzzyWatchChangeEvent;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.naming.NamingMaintainService;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.api.naming.listener.EventListener;
import com.alibaba.nacos.api.naming.listener.FuzzyWatchChangeEvent;
import com.alibaba.nacos.api.naming.listener.FuzzyWatchEventWatcher;
import com.alibaba.nacos.api.naming.listener.NamingEvent;
import com.alibaba.nacos.api.naming.pojo.Instance;
import com.alibaba.nacos.api.naming.pojo.ListView;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Makes all calls of nacos-client once for each line on its input. One instance, subscription and listener stay from round to round,
 * whatever happens to the servers. Compiled against the newest client; it leaves out what an older one lacks.
 */
public final class NacosUser {

    private static final String HOST = "127.0.0.1";
    private static final String GROUP = "SHOP_GROUP";
    private static final String DEFAULT = "DEFAULT_GROUP";
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final String name;
    private final int major;
    private final NamingService naming;
    private final NamingMaintainService maintenance;
    private final ConfigService config;
    private final Heard contents = new Heard();
    private final Heard marks = new Heard();

    /** Persistent instances may be checked by the server. */
    private final ServerSocket socket = new ServerSocket(0, 1000, InetAddress.getByName(HOST));

    private interface Step {
        void run() throws Exception;
    }

    private NacosUser(String line, Properties properties) throws Exception {
        name = "nacos-" + line;
        major = line.charAt(0) - '0';
        naming = NacosFactory.createNamingService(properties);
        maintenance = NacosFactory.createMaintainService(properties);
        config = NacosFactory.createConfigService(properties);
    }

    /** Takes the line of the client, the servers, a token, and how many events to time. */
    public static void main(String[] arguments) {
        Properties properties = new Properties();
        properties.putAll(Map.of("serverAddr", arguments[1], "username", "token", "password", arguments[2]));
        try (Scanner input = new Scanner(System.in)) {
            NacosUser user = new NacosUser(arguments[0], properties);
            user.settle();
            while (input.hasNextLine()) {
                user.round(input.nextLine(), Integer.parseInt(arguments[3]));
            }
        } catch (Exception | Error e) {
            e.printStackTrace();
        }
        // The client's threads would keep it alive.
        Runtime.getRuntime().halt(1);
    }

    private void settle() throws Exception {
        insist(() -> naming.registerInstance(name, marked("staying")));
        insist(() -> naming.subscribe(name + "-events", event -> ((NamingEvent) event).getInstances()
                .forEach(instance -> marks.receiveConfigInfo(instance.getMetadata().get("mark")))));
        config.addListener(name + ".properties", DEFAULT, contents);
    }

    private void round(String round, int events) throws Exception {
        String own = name + "-" + round;
        expect(1, () -> naming.selectInstances(name, true, false).size());
        configurations(own + ":app.yaml");
        instances(own);
        persistentInstances(own + "-persistent");
        if (major >= 2) {
            compareAndSet(own + ".json");
            batches(own + "-batch");
            protection(own + "-protected");
        }
        if (major >= 3) {
            new FuzzyConfig().run(own + "-fuzzy");
            new FuzzyNaming().run(own + "-fuzzy");
        }
        expect("UP", naming::getServerStatus);
        expect("UP", config::getServerStatus);
        String ofConfig = time(events, round, contents, text -> () -> publish(name + ".properties", DEFAULT, text));
        String ofNaming = time(events, round, marks,
                text -> () -> naming.registerInstance(name + "-events", marked(text)));
        // After a reconnect the client registers its instances again, from a list that it has copied before. That could
        // overwrite the first change of the next round: https://github.com/alibaba/nacos/issues/9816.
        insist(() -> naming.deregisterInstance(name + "-events", instance("DEFAULT")));
        System.out.println("round " + round + " done: configuration " + ofConfig + ", instances " + ofNaming);
    }

    private void configurations(String id) throws Exception {
        expect(null, () -> config.getConfig(id, GROUP, TIMEOUT_MILLIS));
        expect(true, () -> config.publishConfig(id, GROUP, "town: Köln 北京", "yaml"));
        Heard heard = new Heard();
        expect("town: Köln 北京", () -> config.getConfigAndSignListener(id, GROUP, TIMEOUT_MILLIS, heard));
        expect(null, () -> config.getConfig(id, DEFAULT, TIMEOUT_MILLIS));
        // A client 1.x takes a new listener up only when its long poll returns.
        publish(name + ".properties", DEFAULT, "next=" + id);
        publish(id, GROUP, "town: Bonn");
        heard.waitFor("town: Bonn");
        expect(true, () -> config.removeConfig(id, GROUP));
        heard.waitFor("null");
        expect(null, () -> config.getConfig(id, GROUP, TIMEOUT_MILLIS));
        config.removeListener(id, GROUP, heard);
    }

    private void compareAndSet(String id) throws Exception {
        publish(id, GROUP, "[1]");
        String md5 = HexFormat.of()
                .formatHex(MessageDigest.getInstance("MD5").digest("[1]".getBytes(StandardCharsets.UTF_8)));
        expect("[2]", () -> config.publishConfigCas(id, GROUP, "[2]", md5)
                ? "[2]"
                : config.getConfig(id, GROUP, TIMEOUT_MILLIS));
        expect(false, () -> config.publishConfigCas(id, GROUP, "[3]", md5, "json"));
        expect("[2]", () -> config.getConfig(id, GROUP, TIMEOUT_MILLIS));
    }

    private void instances(String service) throws Exception {
        Instance instance = instance("east");
        instance.setWeight(0.25);
        Heard sizes = new Heard();
        EventListener listener = event -> sizes.receiveConfigInfo("size " + ((NamingEvent) event).getInstances().size());
        insist(() -> naming.subscribe(service, GROUP, listener));
        insist(() -> naming.registerInstance(service, GROUP, instance));
        sizes.waitFor("size 1");
        expect(List.of("east"), () -> clusters(service));
        expect(0.25, () -> naming.selectOneHealthyInstance(service, GROUP).getWeight());
        expect(1, () -> naming.selectInstances(service, GROUP, List.of("east"), true, false).size());
        expect(0, () -> naming.getAllInstances(service, GROUP, List.of("west"), false).size());
        expect(0, () -> naming.selectInstances(service, GROUP, false, false).size());
        expect(0, () -> naming.getAllInstances(service, false).size());
        expect(true, () -> naming.getServicesOfServer(1, 1000, GROUP).getData().contains(service));
        expect(1, () -> naming.getServicesOfServer(1, 1, GROUP).getData().size());
        insist(() -> naming.deregisterInstance(service, GROUP, instance));
        sizes.waitFor("size 0");
        insist(() -> naming.unsubscribe(service, GROUP, listener));
    }

    private void persistentInstances(String service) throws Exception {
        Instance instance = instance("DEFAULT");
        instance.setEphemeral(false);
        insist(() -> naming.registerInstance(service, GROUP, instance));
        expect(List.of(false), () -> naming.getAllInstances(service, GROUP, false).stream().map(Instance::isEphemeral).toList());
        insist(() -> naming.deregisterInstance(service, GROUP, instance));
        expect(List.of(), () -> clusters(service));
    }

    private void batches(String service) throws Exception {
        insist(() -> naming.batchRegisterInstance(service, GROUP, List.of(instance("a"), instance("b"))));
        expect(List.of("a", "b"), () -> clusters(service));
        insist(() -> naming.batchRegisterInstance(service, GROUP, List.of(instance("b"), instance("c"))));
        expect(List.of("b", "c"), () -> clusters(service));
    }

    private void protection(String service) throws Exception {
        Instance sick = instance("b");
        sick.setHealthy(false);
        insist(() -> naming.batchRegisterInstance(service, GROUP, List.of(instance("a"), sick)));
        expect(1, () -> naming.selectInstances(service, GROUP, true).size());
        insist(() -> maintenance.updateService(service, GROUP, 0.9f));
        expect(2, () -> naming.selectInstances(service, GROUP, true).size());
    }

    /** Times from before a change is sent until its listener is called. The first is left out: it waits for a reconnect. */
    private static String time(int events, String round, Heard heard, Function<String, Step> change) throws Exception {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i <= events; i++) {
            String text = "event=" + round + "-" + i;
            long began = System.nanoTime();
            insist(change.apply(text));
            heard.waitFor(text);
            millis.add((System.nanoTime() - began) / 1e6);
        }
        List<Double> sorted = millis.stream().skip(1).sorted().toList();
        return "p50 %.0f ms, p99 %.0f ms".formatted(sorted.get(events / 2), sorted.get((int) Math.ceil(events * 0.99) - 1));
    }

    private void publish(String id, String group, String content) throws Exception {
        expect(true, () -> config.publishConfig(id, group, content));
    }

    private List<String> clusters(String service) throws NacosException {
        return naming.getAllInstances(service, GROUP, false).stream().map(Instance::getClusterName).sorted().toList();
    }

    private Instance marked(String mark) {
        Instance instance = instance("DEFAULT");
        instance.addMetadata("mark", mark);
        if (major == 1) {
            instance.addMetadata("preserved.heart.beat.timeout", "8000");
            instance.addMetadata("preserved.ip.delete.timeout", "10000");
        }
        return instance;
    }

    private Instance instance(String cluster) {
        Instance instance = new Instance();
        instance.setIp(HOST);
        instance.setPort(socket.getLocalPort());
        instance.setClusterName(cluster);
        return instance;
    }

    private static void insist(Step step) throws Exception {
        expect(true, () -> {
            step.run();
            return true;
        });
    }

    /** Repeats a call until it gives a value: the client gives up after 3 s, and may be between two servers. */
    private static void expect(Object wanted, Callable<?> call) throws Exception {
        long began = System.nanoTime();
        while (true) {
            Object given;
            try {
                given = call.call();
            } catch (NacosException e) {
                given = e;
            }
            if (Objects.equals(wanted, given)) {
                return;
            }
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new AssertionError("expected " + wanted + ", but got " + given);
            }
            System.out.println("again, after " + given);
            Thread.sleep(500);
        }
    }

    private static final class Heard extends AbstractListener {

        private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

        @Override
        public void receiveConfigInfo(String content) {
            events.add(String.valueOf(content));
        }

        void waitFor(String wanted) throws InterruptedException {
            String event;
            do {
                event = Objects.requireNonNull(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "no event " + wanted);
            } while (!event.equals(wanted));
        }
    }

    /** A class of its own, which older clients never load. */
    private final class FuzzyConfig extends AbstractFuzzyWatchEventWatcher {

        private final Heard heard = new Heard();

        @Override
        public void onEvent(ConfigFuzzyWatchChangeEvent event) {
            heard.receiveConfigInfo(event.getChangedType() + " " + event.getDataId());
        }

        void run(String prefix) throws Exception {
            publish(prefix + "-a", GROUP, "a");
            publish(prefix + "-elsewhere", DEFAULT, "a");
            Future<Set<String>> first = config.fuzzyWatchWithGroupKeys(prefix + "*", "SHOP*", this);
            expect(Set.of(prefix + "-a+SHOP_GROUP+public"), () -> first.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            heard.waitFor("ADD_CONFIG " + prefix + "-a");
            publish(prefix + "-b", GROUP, "b");
            heard.waitFor("ADD_CONFIG " + prefix + "-b");
            expect(true, () -> config.removeConfig(prefix + "-a", GROUP));
            heard.waitFor("DELETE_CONFIG " + prefix + "-a");
            config.cancelFuzzyWatch(prefix + "*", "SHOP*", this);
        }
    }

    private final class FuzzyNaming implements FuzzyWatchEventWatcher {

        private final Heard heard = new Heard();

        @Override
        public void onEvent(FuzzyWatchChangeEvent event) {
            heard.receiveConfigInfo(event.getChangeType() + " " + event.getServiceName());
        }

        @Override
        public Executor getExecutor() {
            return null;
        }

        void run(String prefix) throws Exception {
            Future<ListView<String>> first = naming.fuzzyWatchWithServiceKeys(prefix + "*", GROUP, this);
            expect(List.of(), () -> first.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).getData());
            insist(() -> naming.registerInstance(prefix + "-a", GROUP, instance("a")));
            heard.waitFor("ADD_SERVICE " + prefix + "-a");
            insist(() -> naming.deregisterInstance(prefix + "-a", GROUP, instance("a")));
            heard.waitFor("DELETE_SERVICE " + prefix + "-a");
            naming.cancelFuzzyWatch(prefix + "*", GROUP, this);
        }
    }
}
