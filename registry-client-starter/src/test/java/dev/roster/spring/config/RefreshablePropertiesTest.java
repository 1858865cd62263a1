package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.spring.testing.Applications;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;

class RefreshablePropertiesTest {
    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void switchesAllHoldersOnceAVersionIsAccepted() {
        LiveApplication application = new LiveApplication(applications, Application.class, "limits.max-amount=1");
        Payments payments = application.bean(Payments.class);

        assertThat(application.accept("limits.maxAmount=2\nlimits.max-amuont=3\nbank.host=b"))
                .containsExactlyInAnyOrder(
                        "limits.max-amount rosterRefreshableProperties IN_EFFECT",
                        "limits.maxAmount rosterRefreshableProperties IN_EFFECT",
                        "bank.host rosterRefreshableProperties IN_EFFECT", "bank.host copy NEEDS_RESTART");

        assertThat(payments.limits.get()).isEqualTo(new Limits(2));
        assertThat(payments.bank.get()).isEqualTo(new Bank("b"));
        assertThat(payments.seen).containsExactly("during 1", "Applied 2");
        assertThat(application.bean(Scoped.class).amount()).isEqualTo(2);
        assertThat(application.bean(Limits.class)).isEqualTo(new Limits(1));

        assertThat(application.accept("")).contains("limits.maxAmount rosterRefreshableProperties IN_EFFECT")
                .doesNotContain("bank.host copy NEEDS_RESTART");
        assertThat(payments.limits.get()).isEqualTo(new Limits(100));
    }

    @Test
    void appliesTheRemovalOfAValueThatEqualsTheDefault() {
        LiveApplication application = new LiveApplication(applications, Application.class,
                "limits.max-amount=100\nlimits.max-amuont=3");

        assertThat(application.accept("")).containsExactly("limits.max-amount rosterRefreshableProperties IN_EFFECT");
    }

    @Test
    void followsTheOrderOfAMapsKeys() {
        LiveApplication application = new LiveApplication(applications, Application.class,
                "rates.by-currency.eur=1\nrates.by-currency.chf=2");
        RefreshableProperties<Rates> rates = application.bean(Exchange.class).rates();

        assertThat(application.accept("rates.by-currency.chf=2\nrates.by-currency.eur=1")).isEmpty();

        assertThat(rates.get().byCurrency().keySet()).containsExactly("chf", "eur");
    }

    @Test
    void showsNothingOfARejectedVersion() {
        LiveApplication application = new LiveApplication(applications, Application.class, "limits.max-amount=1");
        Payments payments = application.bean(Payments.class);

        assertThat(application.reject("limits.max-amount=many\nbank.host=b"))
                .containsExactly("limits.max-amount: expected int");
        assertThat(application.reject("limits.max-amount=-5\nbank.host=b")).singleElement().asString()
                .contains("negative");
        application.reject("limits.max-amount=2\nbank.host=b\nveto=true");

        assertThat(payments.seen).isNotEmpty().allMatch(line -> line.endsWith(" 1"));
        assertThat(payments.bank.get()).isEqualTo(new Bank("a"));
        assertThat(application.bean(Scoped.class).amount()).isEqualTo(1);
    }

    @Test
    void givesTheCurrentValueToAHolderThatIsInjectedLater() {
        LiveApplication application = new LiveApplication(applications, Application.class, "fee.cents=1");

        application.accept("fee.cents=2");

        assertThat(application.bean(Late.class).late().get()).isEqualTo(new Fee(2));
    }

    private static ApplicationContextRunner withoutRoster() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(RosterLivePropertiesAutoConfiguration.class));
    }

    @Test
    void isInjectedWithRosterSwitchedOff() {
        withoutRoster().withUserConfiguration(Properties.class, Payments.class)
                .withPropertyValues("roster.client.enabled=false", "limits.max-amount=7")
                .run(context -> assertThat(context.getBean(Payments.class).limits.get()).isEqualTo(new Limits(7)));
    }

    @Test
    void failsOnlyWhenAHolderWithoutAnInjectionPointIsRead() {
        withoutRoster().withBean(Everything.class).run(context -> {
            assertThat(context.getBeansOfType(Object.class)).containsKey(PropertyHolders.HOLDER_BEAN);
            assertThat(context.getBean(Everything.class).beans()).containsKey(PropertyHolders.HOLDER_BEAN);
            assertThatThrownBy(context.getBean(RefreshableProperties.class)::get)
                    .hasMessageContaining("Inject it");
        });
    }

    record Everything(Map<String, Object> beans) {}

    @Test
    void masksSecretsThatPlaceholdersBringIntoAMessage() {
        LiveApplication application = new LiveApplication(applications, Keys.class, "vault=hunter2\npart=x${vault}");

        for (String line : List.of("key.text=${vault}", "key.text=bad-${part}", "key.owner=${vault}\nkey.text=other",
                "key.late=${fresh}\nfresh=hunter2")) {
            assertThat(application.reject("vault=hunter2\npart=x ${vault}\n" + line)).as(line).singleElement()
                    .asString().contains("***").doesNotContain("hunter2");
            assertThat(applications.lastGood().resolve("default-orders.json.rejected")).content()
                    .doesNotContain("hunter2");
        }
    }

    @Import(LiveApplication.Refresh.class)
    @EnableConfigurationProperties(Key.class)
    static class Keys {}

    @ConfigurationProperties("key")
    static class Key implements InitializingBean {
        private String owner = "";
        private final AtomicBoolean initialized = new AtomicBoolean();

        @Override
        public void afterPropertiesSet() {
            initialized.set(true);
        }

        public void setOwner(String owner) {
            this.owner = owner;
        }

        public void setText(String text) {
            throw new IllegalArgumentException(text.substring(text.indexOf(' ') + 1) + " is no key of " + owner);
        }

        /** Passes the trial, and fails the rebind. */
        public void setLate(String text) {
            if (initialized.get()) {
                throw new IllegalArgumentException(text + " comes too late");
            }
        }
    }

    @Test
    void namesATypeThatIsNoProperties() {
        withoutRoster().withBean(Copy.class, () -> new Copy(""))
                .withBean(Wrong.class).run(context -> assertThat(context).getFailure().rootCause()
                        .hasMessageContaining("Copy>: expected a @ConfigurationProperties type"));
    }

    @Configuration(proxyBeanMethods = false)
    @Import({LiveApplication.Refresh.class, Properties.class, Payments.class, Exchange.class})
    static class Application {
        @Bean
        Copy copy(Payments payments) {
            return new Copy(payments.bank.get().host());
        }

        @Bean
        @RefreshScope
        Scoped scoped(RefreshableProperties<Limits> limits) {
            return new Scoped(limits.get().maxAmount());
        }

        @Bean
        @Lazy
        Late late(RefreshableProperties<Fee> fee) {
            return new Late(fee);
        }
    }

    @EnableConfigurationProperties({Limits.class, Bank.class, Fee.class, Rates.class})
    static class Properties {}

    @ConfigurationProperties("limits")
    record Limits(@DefaultValue("100") int maxAmount) {
        Limits {
            if (maxAmount < 0) {
                throw new IllegalArgumentException("negative");
            }
        }
    }

    @ConfigurationProperties("bank")
    record Bank(@DefaultValue("a") String host) {}

    @ConfigurationProperties("fee")
    record Fee(int cents) {}

    @ConfigurationProperties("rates")
    record Rates(@DefaultValue Map<String, Integer> byCurrency) {}

    record Exchange(RefreshableProperties<Rates> rates) {}

    record Copy(String host) {}

    record Late(RefreshableProperties<Fee> late) {}

    record Wrong(RefreshableProperties<Copy> copy) {}

    static class Payments {
        final List<String> seen = new CopyOnWriteArrayList<>();
        final RefreshableProperties<Limits> limits;

        @Autowired
        RefreshableProperties<Bank> bank;

        Payments(RefreshableProperties<Limits> limits) {
            this.limits = limits;
        }

        @EventListener(RefreshScopeRefreshedEvent.class)
        void during() {
            seen.add("during " + limits.get().maxAmount());
        }

        @EventListener
        void after(RosterConfigEvent event) {
            seen.add(event.getClass().getSimpleName() + " " + limits.get().maxAmount());
        }
    }

    static class Scoped {
        private final int amount;

        Scoped(int amount) {
            this.amount = amount;
        }

        int amount() {
            return amount;
        }
    }
}
