package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.spring.testing.Applications;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** What a refresh does to properties beans, in the cases that a comparison with a restart does not show. */
class RebindingTest {
    @RegisterExtension
    final Applications applications = new Applications();

    private LiveApplication run(String content) {
        return new LiveApplication(applications, Application.class, content);
    }

    @Test
    void keepsWhatTheBeanMethodHasSetAndDoesNotRunItAgain() {
        LiveApplication application = run("shop.size=1\nshop.note=set");
        Shop shop = application.bean(Shop.class);

        application.accept("shop.size=2");

        assertThat(shop.getSize()).isEqualTo(2);
        assertThat(shop.getNote()).isEqualTo("from the method");
        assertThat(application.bean(Application.class).log).containsOnlyOnce("shop()");
    }

    @Test
    void leavesAnUntouchedListAloneAndReplacesAChangedOne() {
        LiveApplication application = run("shop.denied=a,b");
        Shop shop = application.bean(Shop.class);
        List<String> first = shop.getDenied();
        Iterator<String> reader = first.iterator();

        application.accept("shop.denied=a,b\nshop.size=2");
        assertThat(shop.getDenied()).isSameAs(first);
        application.accept("shop.denied=c");

        assertThat(shop.getDenied()).containsExactly("c");
        assertThat(reader).toIterable().containsExactly("a", "b");
    }

    @Test
    void reachesThoseThatHaveKeptAContainerOrAViewOfIt() {
        LiveApplication application = run("shop.denied=a\nshop.rates.eur=1");
        Till till = application.bean(Till.class);

        application.accept("shop.denied=b\nshop.rates.chf=2");
        application.accept("shop.denied=c\nshop.rates.usd=3");

        assertThat(till.denied).containsExactly("c");
        assertThat(till.rates).isEqualTo(Map.of("usd", 3));
    }

    @Test
    void keepsWhatCodeHasSetWhileTheApplicationRuns() {
        LiveApplication application = run("shop.size=1\nshop.denied=a\nshop.rates.eur=1");
        Shop shop = application.bean(Shop.class);
        shop.setNote("by hand");
        shop.getDenied().add("by hand");
        shop.getRates().put("by hand", 9);

        application.accept("shop.size=2\nshop.denied=b\nshop.rates.chf=2");

        assertThat(shop.getNote()).isEqualTo("by hand");
        assertThat(shop.getDenied()).containsExactly("b", "by hand");
        assertThat(shop.getRates()).isEqualTo(Map.of("chf", 2, "by hand", 9));
    }

    @Test
    void keepsWhatAnotherBeanOverridesAtEveryStart() {
        LiveApplication application = run("shop.size=99");
        Shop shop = application.bean(Shop.class);

        application.accept("shop.size=98");

        assertThat(shop.getSize()).isEqualTo(50);
        assertThat(application.report("shop.size").detail()).contains("sets it while it starts");
    }

    @Test
    void bringsBackAnEntryOfAnotherBeanWhenThePropertyThatReplacedItIsRemoved() {
        LiveApplication application = run("shop.rates.own=1");

        application.accept("shop.rates.own=1\nshop.rates.gbp=2");
        application.accept("shop.rates.own=1");

        assertThat(application.bean(Shop.class).getRates()).containsEntry("gbp", 9);
    }

    @Test
    void drawsNoRandomValueAgain() {
        LiveApplication application = run("shop.note=${random.uuid}\nlink.host=a");
        String note = application.bean(Shop.class).getNote();
        String id = application.bean(Link.class).id;

        application.accept("shop.note=${random.uuid}\nshop.size=2\nlink.host=b");

        assertThat(application.bean(Shop.class).getNote()).isEqualTo(note);
        assertThat(application.bean(Link.class).id).isEqualTo(id);
    }

    @Test
    void derivesAndChecksValuesAsAStartDoes() {
        LiveApplication application = run("link.host=a\nshop.size=1\nscheme=http");
        Link link = application.bean(Link.class);
        assertThat(link.pattern().pattern()).isEqualTo("a");

        application.accept("link.host=b\nshop.size=2\nscheme=https");
        assertThat(link.url).isEqualTo("https://b/2");
        assertThat(link.pattern().pattern()).isEqualTo("b");
        application.accept("link.host=b\nshop.size=3\nscheme=https");
        assertThat(link.url).isEqualTo("https://b/3");

        application.bean(Application.class).log.clear();
        application.reject("link.host=forbidden\nshop.size=4\nscheme=https");
        assertThat(link.url).isEqualTo("https://b/3");
        assertThat(application.bean(Application.class).log).as("no change was announced").isEmpty();
    }

    @Test
    void aListWithASetterStaysAsItWasForCodeThatComparesItWithTheNextOne() {
        LiveApplication application = run("jobs.names=a");
        Jobs jobs = application.bean(Jobs.class);

        application.accept("jobs.names=b");

        assertThat(jobs.getNames()).containsExactly("b");
        assertThat(application.bean(Till.class).lastNames).containsExactly("a");
    }

    @Test
    void doesNotDestroyWhatNoInitMethodWouldBringBack() {
        LiveApplication application = run("jobs.names=a");

        application.accept("jobs.names=b");

        assertThat(application.bean(Jobs.class).threads.isShutdown()).isFalse();
    }

    @Test
    void aTrialDoesNotChangeAJdkObjectOfTheRunningBean() {
        LiveApplication application = run("jobs.day=1");

        application.reject("jobs.day=2\nshop.size=many");
        assertThat(application.bean(Jobs.class).days).hasToString("{1}");
        application.accept("jobs.day=3");
        assertThat(application.bean(Jobs.class).days).hasToString("{3}");
    }

    @Test
    void aRequestedRefreshDropsTheValuesOfAFileThatIsNowEmpty(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("local.yml"), "shop.size: 7");
        LiveApplication application = new LiveApplication(applications, Application.class, "other=1",
                "--spring.config.additional-location=" + file.toUri());
        assertThat(application.bean(Shop.class).getSize()).isEqualTo(7);

        Files.writeString(file, "# shop.size: 7");
        application.bean(ContextRefresher.class).refresh();

        assertThat(application.bean(Shop.class).getSize()).isZero();
    }

    @Test
    void followsTheOrderOfAMapsKeys() {
        LiveApplication application = run("shop.rates.eur=1\nshop.rates.chf=2");

        application.accept("shop.rates.chf=2\nshop.rates.eur=1");

        assertThat(application.bean(Shop.class).getRates().keySet()).containsExactly("chf", "eur");
    }

    @Test
    void resetsAStaticFieldAndNeverSetsItToARejectedValue() {
        LiveApplication application = run("legacy.name=a");

        application.reject("legacy.name=b\nshop.size=many");
        application.reject("legacy.name=b\nlegacy.size=many");
        assertThat(Legacy.NAMES).doesNotContain("b");

        application.reject("legacy.name=c\nlegacy.size=-1");
        assertThat(Legacy.name).isEqualTo("a");

        application.accept("legacy.size=1");
        assertThat(Legacy.name).isEqualTo("default");
    }

    @Test
    void bindsAStaticMapFromItsDefaultAndNeverInPlace() {
        LiveApplication application = run("legacy.rates.eur=1");

        application.reject("legacy.rates.chf=2\nshop.size=many");
        assertThat(Legacy.rates).containsOnlyKeys("usd", "eur");

        application.accept("legacy.rates.chf=2");
        assertThat(Legacy.rates).containsOnlyKeys("usd", "chf");

        application.accept("other=1");
        assertThat(Legacy.rates).containsOnlyKeys("usd");

        application.reject("legacy.rates.chf=2\nveto=true");
        assertThat(Legacy.rates).containsOnlyKeys("usd");
    }

    @Test
    void findsAnOrderOfSettersThatARunningBeanAccepts() {
        LiveApplication application = run("tasks.core-pool-size=2\ntasks.max-pool-size=4");

        application.accept("tasks.core-pool-size=8\ntasks.max-pool-size=16");

        ThreadPoolExecutor tasks = application.bean(ThreadPoolTaskExecutor.class).getThreadPoolExecutor();
        assertThat(List.of(tasks.getCorePoolSize(), tasks.getMaximumPoolSize())).containsExactly(8, 16);
    }

    @Test
    void callsTheSettersOfABeanThatCannotBeCopied() {
        LiveApplication application = run("workers.maximum-pool-size=2");
        ThreadPoolExecutor workers = application.bean("workers", ThreadPoolExecutor.class);

        application.accept("workers.maximum-pool-size=3");
        assertThat(workers.getMaximumPoolSize()).isEqualTo(3);

        application.accept("other=1");
        assertThat(application.report("workers.maximum-pool-size").detail()).contains("its default is not known");
    }

    @Test
    void repeatsAPostProcessorThatChangesBeansButNotOneThatCollectsThem() {
        LiveApplication application = run("shop.note=plain");

        application.accept("shop.note=!loud");

        assertThat(application.bean(Shop.class).getNote()).isEqualTo("LOUD");
        assertThat(application.bean(Collector.class).shops).hasSize(1);
    }

    @Test
    void treatsAChangeOfTheEnvironmentByOthersAlike() {
        LiveApplication application = run("shop.size=1");
        ConfigurableApplicationContext context = application.bean(Application.class).context;

        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("own", Map.of("shop.size", 7)));
        context.publishEvent(new EnvironmentChangeEvent(context, Set.of("shop.size")));

        assertThat(application.bean(Shop.class).getSize()).isEqualTo(7);
        assertThat(application.bean(Shop.class).getNote()).isEqualTo("from the method");
    }

    public static class Shop {
        private int size;
        private String note = "";
        private final List<String> denied = new ArrayList<>();
        private final Map<String, Integer> rates = new LinkedHashMap<>();

        public Shop() {}

        public Shop(String note) {
            this.note = note;
        }

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }

        public String getNote() {
            return note;
        }

        public void setNote(String note) {
            this.note = note;
        }

        public List<String> getDenied() {
            return denied;
        }

        public Map<String, Integer> getRates() {
            return rates;
        }
    }

    static class Till implements SmartInitializingSingleton {
        final Shop shop;
        final List<String> denied;
        final Map<String, Integer> rates;
        final List<String> lastNames;

        Till(Shop shop, Jobs jobs) {
            this.lastNames = jobs.getNames();
            this.shop = shop;
            this.denied = shop.getDenied();
            this.rates = Collections.unmodifiableMap(shop.getRates());
        }

        @Override
        public void afterSingletonsInstantiated() {
            if (shop.getSize() > 50) {
                shop.setSize(50);
            }
            if (shop.getRates().containsKey("own")) {
                shop.getRates().putIfAbsent("gbp", 9);
            }
        }
    }

    static class Link {
        private final Shop shop;
        @Value("${scheme:http}")
        String scheme = "";
        String host = "";
        @Nullable
        String url;
        @Nullable
        String id;
        private @Nullable Pattern pattern;

        Link(Shop shop) {
            this.shop = shop;
        }

        public void setHost(String host) {
            this.host = host;
            this.pattern = null;
        }

        public void setUrl(String url) {
            this.url = url;
        }

        Pattern pattern() {
            if (pattern == null) {
                pattern = Pattern.compile(host);
            }
            return pattern;
        }

        @PostConstruct
        void derive() {
            if (host.equals("forbidden")) {
                throw new IllegalArgumentException("no such host");
            }
            if (url == null) {
                url = scheme + "://" + host + "/" + shop.getSize();
            }
            id = UUID.randomUUID().toString();
        }
    }

    @ConfigurationProperties("jobs")
    static class Jobs {
        final ExecutorService threads = Executors.newCachedThreadPool();
        final BitSet days = new BitSet();
        private List<String> names = new ArrayList<>();

        public List<String> getNames() {
            return names;
        }

        public void setNames(List<String> names) {
            this.names = names;
        }

        public void setDay(int day) {
            days.set(day);
        }

        @PreDestroy
        void stop() {
            threads.shutdown();
        }
    }

    @ConfigurationProperties("legacy")
    @SuppressWarnings("NonFinalStaticField")
    static class Legacy {
        static final Queue<String> NAMES = new ConcurrentLinkedQueue<>();
        static volatile String name = "default";
        static volatile Map<String, Integer> rates = new LinkedHashMap<>(Map.of("usd", 1));

        public Map<String, Integer> getRates() {
            return rates;
        }

        public void setRates(Map<String, Integer> value) {
            rates = value;
        }

        public void setName(String value) {
            name = value;
            NAMES.add(value);
        }

        private int size;

        public void setSize(int size) {
            this.size = size;
        }

        @PostConstruct
        void check() {
            if (size < 0) {
                throw new IllegalStateException("negative");
            }
        }
    }

    static class Shouter implements BeanPostProcessor {
        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (bean instanceof Shop shop && shop.getNote().startsWith("!")) {
                shop.setNote(shop.getNote().substring(1).toUpperCase(Locale.ROOT));
            }
            return bean;
        }
    }

    static class Collector implements BeanPostProcessor {
        final List<Object> shops = new ArrayList<>();

        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (bean instanceof Shop) {
                shops.add(bean);
            }
            return bean;
        }
    }

    @Import({LiveApplication.Refresh.class, Till.class, Shouter.class, Collector.class})
    @EnableConfigurationProperties({Legacy.class, Jobs.class})
    static class Application {
        final Queue<String> log = new ConcurrentLinkedQueue<>();
        final ConfigurableApplicationContext context;

        Application(ConfigurableApplicationContext context) {
            this.context = context;
            context.addApplicationListener(event -> {
                if (event instanceof EnvironmentChangeEvent) {
                    log.add("changed");
                }
            });
        }

        @Bean
        @ConfigurationProperties("shop")
        Shop shop() {
            log.add("shop()");
            return new Shop("from the method");
        }

        @Bean
        @ConfigurationProperties("link")
        Link link(Shop shop) {
            return new Link(shop);
        }

        @Bean
        @ConfigurationProperties("tasks")
        ThreadPoolTaskExecutor tasks() {
            return new ThreadPoolTaskExecutor();
        }

        @Bean(destroyMethod = "shutdown")
        @ConfigurationProperties("workers")
        ThreadPoolExecutor workers() {
            return new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        }
    }
}
