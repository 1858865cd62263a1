package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.live.LiveProperties;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.testing.Applications;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/** A refresh beside other imports, post-processors, and beans that the starter cannot inspect. */
class ForeignPartsTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private LiveApplication run(String content, String... arguments) {
        return new LiveApplication(applications, Application.class, content, arguments);
    }

    @Test
    void reloadsOtherImportsOnlyWhenAskedTo() {
        LiveApplication application = run("shop.size=1", "--spring.config.import=probe:x");
        Environment environment = application.bean(Environment.class);
        String loads = environment.getRequiredProperty("probe.loads");

        application.accept("shop.size=2");

        assertThat(application.bean(Shop.class).size).isEqualTo(2);
        assertThat(environment.getProperty("probe.loads")).isEqualTo(loads);
        assertThat(application.bean(ContextRefresher.class).refresh()).containsExactly("probe.loads");
    }

    @Test
    void decodesNewValuesAsTheApplicationsPostProcessorDoes() {
        LiveApplication application = run("shop.size=rev!01\nreverser.enabled=true");
        Shop shop = application.bean(Shop.class);
        assertThat(shop.size).isEqualTo(10);

        application.accept("shop.size=rev!21\nreverser.enabled=true");
        assertThat(shop.size).isEqualTo(12);
        assertThat(application.report("shop.size").state()).isNotEqualTo(PropertyState.OVERRIDDEN);

        application.accept("shop.size=rev!31\nreverser.enabled=true");
        assertThat(application.reject("shop.size=rev!ynam\nreverser.enabled=true"))
                .containsExactly("shop.size: expected int");
        assertThat(shop.size).isEqualTo(13);

        application.accept("shop.size=5\nreverser.enabled=true");
        assertThat(shop.size).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void decryptsCiphersWithTheApplicationsKey(boolean bootstrap) {
        TextEncryptor key = new EncryptorFactory().create("key");
        LiveApplication application = run("shop.size={cipher}" + key.encrypt("1"), "--encrypt.key=key",
                "--spring.cloud.bootstrap.enabled=" + bootstrap);

        application.accept("shop.size={cipher}" + key.encrypt("2"));
        assertThat(application.bean(Shop.class).size).isEqualTo(2);

        application.accept("shop.size=3");
        assertThat(application.bean(Shop.class).size).isEqualTo(3);
    }

    @Test
    void appliesARejectedVersionWhenAnotherItemSolvesItsProblem() {
        LiveApplication application = run("shop.size=1");
        application.reject("shop.size=${shared.size}");

        applications.roster().publish("application", "shared.size: 4");

        await().atMost(LiveApplication.SOON).until(() -> application.bean(Shop.class).size == 4);
    }

    @ParameterizedTest
    @CsvSource({"orders, properties, shop.size=2, together", "application, yaml, 'url: alone', alone"})
    void triesVersionsThatWereRejectedTogetherWithTheNextOfEither(String item, String format, String content,
            String url) {
        LiveApplication application = run("shop.size=1");
        Environment environment = application.bean(Environment.class);
        ImportedItems items = application.bean(ImportedItems.class);
        // The lock of refreshes, so that the two arrive as one change set does.
        synchronized (application.bean(ConfigRefresh.class)) {
            applications.roster().publish("application", "url: together").publishAlong("orders", "properties",
                    "shop.size=many");
            await().atMost(LiveApplication.SOON).until(() -> items.outdated().size() == 2);
        }
        await().atMost(LiveApplication.SOON)
                .until(() -> items.reports().stream().filter(report -> report.rejected() != null).count() == 2);

        List<Set<String>> applied = new CopyOnWriteArrayList<>();
        application.bean(ApplicationEventMulticaster.class)
                .addApplicationListener(ApplicationListener.forPayload(event -> {
                    if (event instanceof RosterConfigEvent.Applied versions) {
                        applied.add(versions.versions().keySet());
                    }
                }));

        applications.roster().publish(item, format, content);

        await().atMost(LiveApplication.SOON).until(() -> items.reports().stream()
                .anyMatch(report -> report.item().name().equals("application") && report.applied() > 0));
        assertThat(environment.getProperty("url")).isEqualTo(url);
        await().atMost(LiveApplication.SOON).until(() -> !applied.isEmpty());
        assertThat(applied.get(0)).contains("application", item);
    }

    @Test
    void reportsTheClientsOwnSettingsInAnItemAsNotUsed() {
        LiveApplication application = run("shop.size=1");

        application.accept("roster.client.namespace=other");

        assertThat(application.report("roster.client.namespace").state()).isEqualTo(PropertyState.NOT_USED);
    }

    @Test
    void rebindsOnRequestWhatHasChangedInPlace() {
        LiveApplication application = run("a=1");
        application.bean(ConfigurableEnvironment.class).getPropertySources()
                .addLast(new PropertySource<Object>("unlisted") {
                    @Override
                    public @Nullable Object getProperty(String name) {
                        return name.equals("shop.size") ? 7 : null;
                    }
                });

        application.bean(ContextRefresher.class).refresh();

        assertThat(application.bean(Shop.class).size).isEqualTo(7);
    }

    @Test
    void appliesAVersionBesideAWrappedBeanWhosePropertiesAreUnknown() {
        LiveApplication application = run("shop.size=1\nwrapped.size=1");

        application.accept("shop.size=2\nwrapped.size=2");

        assertThat(application.bean(Shop.class).size).isEqualTo(2);
        assertThat(application.report("wrapped.size").state()).isEqualTo(PropertyState.UNKNOWN);
    }

    @Test
    void rebindsABeanThatDerivesFromAChangedOne() {
        LiveApplication application = run("shop.size=1");

        application.accept("shop.size=2");

        assertThat(application.bean(Shelves.class).count).isEqualTo(20);
    }

    @Test
    void setsOnlyTheChangedPropertyOfAnotherPool() {
        LiveApplication application = run("pool.description=old");
        JdbcDataSource pool = application.bean(JdbcDataSource.class);

        application.accept("pool.description=new");

        assertThat(pool.getDescription()).isEqualTo("new");
        assertThat(pool.getUser()).isEqualTo("set by code");
    }

    @Test
    void holdsNeitherItsOwnErrorsNorUnreadableValuesAgainstAVersion() {
        LiveApplication application = run("shop.size=1", "--circle=${circle}", "--drawn=${random.value}");
        application.bean(Application.class).broken = true;

        application.accept("shop.size=2");

        assertThat(application.bean(Shop.class).size).isEqualTo(2);
        assertThat(application.report("shop.size").state()).isEqualTo(PropertyState.UNKNOWN);
        assertThat(application.bean(ContextRefresher.class).refresh()).isEmpty();
    }

    @Test
    void triesAVersionAtTheNextStartIfTheOldValuesFailedToo() {
        LiveApplication application = run("shop.size=1");
        application.bean(Shelves.class).broken.set(true);

        application.reject("shop.size=2");

        assertThat(applications.lastGood().resolve("default-orders.json.rejected")).doesNotExist();
    }

    @ConfigurationProperties("shop")
    static class Shop {
        volatile int size;

        public void setSize(int size) {
            this.size = size;
        }
    }

    @ConfigurationProperties("shelves")
    static class Shelves implements InitializingBean {
        private final Shop shop;
        volatile int count;
        final AtomicBoolean broken = new AtomicBoolean();

        Shelves(Shop shop) {
            this.shop = shop;
        }

        @Override
        public void afterPropertiesSet() {
            if (broken.get()) {
                throw new IllegalStateException("broken");
            }
            count = shop.size * 10;
        }
    }

    static class Task implements Runnable {
        public void setSize(int size) {}

        @Override
        public void run() {}
    }

    @Import(LiveApplication.Refresh.class)
    @EnableConfigurationProperties(Shop.class)
    static class Application {
        volatile boolean broken;

        @Bean
        Shelves shelves(Shop shop) {
            return new Shelves(shop);
        }

        @Bean
        @ConfigurationProperties("wrapped")
        Task task() {
            return new Task();
        }

        @Bean
        static BeanPostProcessor wrapper() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return bean instanceof Task task ? new Thread(task) : bean;
                }
            };
        }

        @Bean
        @ConfigurationProperties("pool")
        JdbcDataSource pool() {
            JdbcDataSource pool = new JdbcDataSource();
            pool.setUser("set by code");
            return pool;
        }

        @Bean
        LiveProperties faulty() {
            return changed -> {
                if (broken) {
                    throw new IllegalStateException("a bug of the starter");
                }
                return List.of();
            };
        }
    }
}
