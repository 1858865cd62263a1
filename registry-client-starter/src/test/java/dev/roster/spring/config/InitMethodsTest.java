package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.spring.testing.Applications;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** What a refresh does to properties beans whose init and destroy methods run on the bean itself. */
class InitMethodsTest {
    private static final String LEFT_OUTSIDE = "may have left the earlier value";

    @RegisterExtension
    final Applications applications = new Applications();

    private LiveApplication run(String content) {
        return new LiveApplication(applications, Application.class, content);
    }

    @Test
    void restartsABeanWhoseInitMethodReachesOutside() {
        LiveApplication application = run("feed.topic=a");
        Queue<String> log = application.bean(Application.class).log;
        log.clear();

        application.accept("feed.topic=b");
        assertThat(log).containsExactly("close a", "open b as b-group", "changed");
        log.clear();

        application.reject("feed.topic=c\nveto=true");
        assertThat(log).containsExactly("close b", "open c as c-group", "changed", "close c", "open b as b-group",
                "changed");
    }

    @Test
    void aFieldThatRefersToAnotherOneDoesNotChangeThatOne() {
        String regions = "regions.first.name=a\nregions.second.name=b\nregions.east=1\nregions.west=2\n";
        LiveApplication application = run(regions);
        Regions bean = application.bean(Regions.class);

        application.accept(regions + "regions.swapped=true");

        assertThat(List.of(bean.first.name, bean.second.name, bean.active.name)).containsExactly("a", "b", "b");
        assertThat(List.of(bean.east, bean.west, bean.zones).toString()).isEqualTo("[[1], [2], [2]]");
        assertThat(bean.active).isSameAs(bean.second);

        application.accept(regions + "regions.spare.name=c");
        assertThat(List.of(bean.first.name, Objects.requireNonNull(bean.getSpare()).name)).containsExactly("a", "c");
    }

    @Test
    void aRestartedInitMethodDoesNotFindWhatItDidToNestedObjects() {
        String regions = "feed.regions[0].name=x\nfeed.home.name=y\n";
        LiveApplication application = run(regions + "feed.topic=a");
        Feed feed = application.bean(Feed.class);

        application.accept(regions + "feed.topic=b");

        assertThat(feed.getRegions().get(0).name).isEqualTo("b.x");
        assertThat(feed.getHome().name).isEqualTo("b.y");
    }

    @Test
    void doesNotVouchForAnInitMethodThatAddsToItsEarlierResult() {
        LiveApplication application = run("gate.permits=1");

        application.accept("gate.permits=2");

        assertThat(application.report("gate.permits").detail()).contains("may have added to its earlier result");
        assertThat(application.bean(Gate.class).closed).isFalse();
    }

    @Test
    void doesNotVouchForAKeyThatAnInitMethodMayHaveLeftInAStaticMap() {
        LiveApplication application = run("codes.names.de=Germany\ncodes.names.fr=France");

        application.accept("codes.names.de=Deutschland\ncodes.names.fr=France");
        assertThat(application.report("codes.names.de").toString()).doesNotContain(LEFT_OUTSIDE);
        assertThat(Codes.NAMES).containsEntry("de", "Deutschland");

        application.accept("codes.names.de=Deutschland");
        assertThat(application.report("codes.names.fr").detail()).contains(LEFT_OUTSIDE);
    }

    @Test
    void doesNotVouchForWhatAnInitMethodMayHaveLeftOfAListOrOfARemovedValue() {
        LiveApplication application = run("codes.allowed=a,b\ncodes.fallback=x");

        application.accept("codes.allowed=a,b,c\ncodes.fallback=y");
        assertThat(application.report("codes.allowed").toString()).doesNotContain(LEFT_OUTSIDE);

        application.accept("codes.allowed=a,c");
        assertThat(application.report("codes.allowed").detail()).contains(LEFT_OUTSIDE);
        assertThat(application.report("codes.fallback").detail()).contains(LEFT_OUTSIDE);

        application.accept("codes.allowed=a,c,d");
        assertThat(application.report("codes.allowed").detail()).as("b is still there").contains(LEFT_OUTSIDE);
    }

    @Test
    void aDefaultThatAnInitMethodCopiesIntoElementsFollowsItsProperty() {
        String regions = "clients.regions.a.zone=1\nclients.regions.b.name=own\n";
        LiveApplication application = run(regions + "clients.name=x");
        Clients clients = application.bean(Clients.class);

        application.accept(regions + "clients.name=y");
        assertThat(clients.getRegions().values()).extracting(region -> region.name).containsExactly("y", "own");

        application.reject(regions + "clients.name=z\nveto=true");
        assertThat(clients.getRegions().values()).extracting(region -> region.name).containsExactly("y", "own");
    }

    @ConfigurationProperties("clients")
    static class Clients {
        private final Map<String, Region> regions = new LinkedHashMap<>();
        private final Consumer<String> broker = new ArrayList<String>()::add;
        private String name = "";

        public Map<String, Region> getRegions() {
            return regions;
        }

        public void setName(String name) {
            this.name = name;
        }

        @PostConstruct
        void fillIn() {
            regions.values().stream().filter(region -> region.name.isEmpty()).forEach(region -> region.setName(name));
            broker.accept("ready");
        }
    }

    @ConfigurationProperties("gate")
    static class Gate {
        private final Semaphore free = new Semaphore(0);
        private int permits;
        boolean closed;

        public void setPermits(int permits) {
            this.permits = permits;
        }

        @PostConstruct
        void open() {
            free.release(permits);
        }

        @PreDestroy
        void shut() {
            closed = true;
        }
    }

    static class Codes {
        static final Map<String, String> NAMES = new ConcurrentHashMap<>();
        private final Map<String, String> names = new LinkedHashMap<>();
        private final List<String> allowed = new ArrayList<>();
        private @Nullable String fallback;

        public List<String> getAllowed() {
            return allowed;
        }

        public void setFallback(String fallback) {
            this.fallback = fallback;
        }

        public Map<String, String> getNames() {
            return names;
        }

        @PostConstruct
        void publish() {
            names.forEach((code, name) -> NAMES.put(code, name));
            allowed.forEach(code -> NAMES.put(code, code));
            if (fallback != null) {
                NAMES.put("", fallback);
            }
        }
    }

    public static class Region {
        String name = "";
        int zone;

        public void setName(String name) {
            this.name = name;
        }

        public void setZone(int zone) {
            this.zone = zone;
        }
    }

    @Configuration
    @ConfigurationProperties("regions")
    static class Regions {
        final Region first = new Region();
        final Region second = new Region();
        final List<Integer> east = new ArrayList<>();
        final List<Integer> west = new ArrayList<>();
        Region active = first;
        List<Integer> zones = east;
        private boolean swapped;
        private @Nullable Region spare;

        public @Nullable Region getSpare() {
            return spare;
        }

        public void setSpare(Region spare) {
            this.spare = spare;
        }

        public Region getFirst() {
            return first;
        }

        public Region getSecond() {
            return second;
        }

        public List<Integer> getEast() {
            return east;
        }

        public List<Integer> getWest() {
            return west;
        }

        public void setSwapped(boolean swapped) {
            this.swapped = swapped;
        }

        @PostConstruct
        void choose() {
            active = swapped ? second : first;
            zones = swapped ? west : east;
            spare = spare == null ? first : spare;
        }
    }

    static class Feed {
        private final List<Region> regions = new ArrayList<>();
        private final Region home = new Region();
        private final Consumer<String> broker;
        private String topic = "";
        private @Nullable String group;

        Feed(Consumer<String> broker) {
            this.broker = broker;
        }

        public List<Region> getRegions() {
            return regions;
        }

        public Region getHome() {
            return home;
        }

        public void setTopic(String topic) {
            this.topic = topic;
        }

        public void setGroup(String group) {
            this.group = group;
        }

        @PostConstruct
        void open() {
            if (group == null) {
                group = topic + "-group";
            }
            regions.forEach(region -> region.name = topic + "." + region.name);
            home.name = topic + "." + home.name;
            broker.accept("open " + topic + " as " + group);
        }

        @PreDestroy
        void close() {
            broker.accept("close " + topic);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import({LiveApplication.Refresh.class, Regions.class})
    @EnableConfigurationProperties({Gate.class, Clients.class})
    static class Application {
        final Queue<String> log = new ConcurrentLinkedQueue<>();

        Application(ConfigurableApplicationContext context) {
            context.addApplicationListener(event -> {
                if (event instanceof EnvironmentChangeEvent) {
                    log.add("changed");
                }
            });
        }

        @Bean
        static BeanNameAutoProxyCreator proxies() {
            BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
            proxies.setBeanNames("feed");
            proxies.setProxyTargetClass(true);
            return proxies;
        }

        @Bean
        @ConfigurationProperties("feed")
        Feed feed() {
            return new Feed(log::add);
        }

        @Bean
        @ConfigurationProperties("codes")
        Codes codes() {
            return new Codes();
        }
    }
}
