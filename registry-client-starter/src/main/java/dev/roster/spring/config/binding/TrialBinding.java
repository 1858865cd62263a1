package dev.roster.spring.config.binding;

import dev.roster.spring.config.RosterConfigEvent.Problem;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindException;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.ConstructorBound;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LogLevel;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.ReflectionUtils;

/**
 * Binds and validates what the next start would, on objects that are then thrown away: {@code @ConfigurationProperties}
 * by Boot's own binder, logging levels, {@code @Value} and {@code @Scheduled}. It works from bean definitions and the
 * context's environment, so it can run as soon as the bean factory post-processors have. It creates no beans but those
 * of the binder (converters, validator, advisors).
 *
 * <p>It never rejects what a start would accept. So it leaves out expressions ({@code #{...}}), setter beans without a
 * default constructor, and failures that a {@code @Bean} method or injection might have prevented.
 */
public final class TrialBinding {
    private static final Logger LOG = LoggerFactory.getLogger(TrialBinding.class);

    /** What Boot binds before any bean exists. */
    public static final Map<String, Bindable<?>> EARLY = Map.of("logging.level",
            Bindable.mapOf(String.class, LogLevel.class), "spring.main.banner-mode", Bindable.of(Banner.Mode.class),
            "spring.main.web-application-type", Bindable.of(WebApplicationType.class),
            "spring.main.lazy-initialization", Bindable.of(Boolean.class));

    private static final List<String> INJECTING = List.of(Autowired.class.getName(), Value.class.getName(),
            "jakarta.inject.Inject", "jakarta.annotation.Resource");

    private final ConfigurableApplicationContext context;
    private final Set<String> triedElsewhere;

    public TrialBinding(ConfigurableApplicationContext context) {
        this(context, Set.of());
    }

    /** @param triedElsewhere the names of properties beans that it is not to bind */
    public TrialBinding(ConfigurableApplicationContext context, Set<String> triedElsewhere) {
        this.context = context;
        this.triedElsewhere = triedElsewhere;
    }

    /**
     * Tries every bean that a start creates.
     *
     * @throws RosterConfigRejectedException with the properties at fault
     */
    public void checkAll() {
        check(prefix -> true, text -> true, DefinedBean::isEager);
    }

    /**
     * Tries every bean that uses one of these properties, lazy beans too.
     *
     * @throws RosterConfigRejectedException with the properties at fault
     */
    public void check(Set<String> changed) {
        List<ConfigurationPropertyName> names = changed.stream().map(PropertyNames::of).toList();
        if (!names.isEmpty()) {
            check(prefix -> names.stream().anyMatch(name -> PropertyNames.contains(prefix, name)),
                    text -> names.stream().anyMatch(name -> PropertyNames.refersTo(text, name)), bean -> true);
        }
    }

    /** Returns the problems that {@link #check} would throw. */
    public List<Problem> problems(Set<String> changed) {
        try {
            check(changed);
            return List.of();
        } catch (RosterConfigRejectedException e) {
            return e.problems();
        }
    }

    private void check(Predicate<ConfigurationPropertyName> prefixes, Predicate<String> texts,
            Predicate<DefinedBean> included) {
        List<RosterConfigRejectedException> failures = new ArrayList<>();
        EARLY.forEach((name, target) -> {
            if (prefixes.test(PropertyNames.of(name))) {
                attempt(() -> bindEarly(name, target), failures);
            }
        });
        TrialValues values = new TrialValues(context);
        for (DefinedBean bean : DefinedBean.allOf(context.getBeanFactory())) {
            if (!included.test(bean)) {
                continue;
            }
            if (bean.prefix() != null && prefixes.test(bean.prefix()) && !triedElsewhere.contains(bean.name())) {
                attempt(() -> bind(bean), failures);
            }
            attempt(() -> PlaceholderUse.allOf(bean).stream().filter(use -> texts.test(use.text()))
                    .forEach(use -> attempt(() -> values.check(use), failures)), failures);
        }
        if (!failures.isEmpty()) {
            throw new RosterConfigRejectedException(
                    failures.stream().flatMap(failure -> failure.problems().stream()).distinct().toList(),
                    failures.get(0));
        }
    }

    private void attempt(Runnable trial, List<RosterConfigRejectedException> failures) {
        try {
            trial.run();
        } catch (RosterConfigRejectedException e) {
            failures.add(e);
        } catch (RuntimeException | LinkageError e) {
            // No evidence against the version.
            if (LOG.isDebugEnabled()) {
                LOG.debug("A trial could not be made", MaskedFailure.of(e, context.getEnvironment()));
            }
        }
    }

    private void bindEarly(String name, Bindable<?> target) {
        try {
            Binder.get(context.getEnvironment()).bind(name, target);
        } catch (BindException e) {
            throw new RosterConfigRejectedException(BindingProblems.of(e, context.getEnvironment()), e);
        }
    }

    /**
     * Binds a new object of a properties bean's class, if that is possible.
     *
     * @throws RosterConfigRejectedException if a start would fail
     */
    public void bind(DefinedBean bean) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        try {
            if (bean.constructorBound()) {
                ConstructorBound.from(beans, bean.name(), bean.type());
            } else if (Arrays.stream(bean.type().getDeclaredConstructors())
                    .anyMatch(made -> made.getParameterCount() == 0)) {
                beans.getBean(ConfigurationPropertiesBindingPostProcessor.BEAN_NAME,
                        ConfigurationPropertiesBindingPostProcessor.class)
                        .postProcessBeforeInitialization(BeanUtils.instantiateClass(bean.type()), bean.name());
            }
        } catch (BeanInstantiationException e) {
            LOG.debug("Bean '{}' cannot be tried, since its constructor fails", bean.name());
        } catch (ConfigurationPropertiesBindException e) {
            if (bean.constructorBound() || failsWhateverWasSetBefore(bean, e)) {
                throw new RosterConfigRejectedException(BindingProblems.of(e, context.getEnvironment()), e);
            }
        }
    }

    /** A {@code @Bean} method or injection may set what a constraint or a setter needs; the trial object lacks it. */
    private boolean failsWhateverWasSetBefore(DefinedBean bean, RuntimeException failure) {
        if (bean.factoryMethod() == null && !isInjected(bean.type())) {
            return true;
        }
        if (BindingProblems.find(failure, BindValidationException.class) != null) {
            return BindingProblems.of(failure, context.getEnvironment()).stream()
                    .anyMatch(problem -> problem.origin() != null);
        }
        return BindingProblems.find(failure, ConversionException.class) != null
                || BindingProblems.find(failure, UnboundConfigurationPropertiesException.class) != null
                || BindingProblems.find(failure, IllegalArgumentException.class) != null;
    }

    private static boolean isInjected(Class<?> type) {
        List<AnnotatedElement> members = new ArrayList<>();
        ReflectionUtils.doWithFields(type, members::add);
        ReflectionUtils.doWithMethods(type, members::add);
        return Aware.class.isAssignableFrom(type)
                || members.stream().map(MergedAnnotations::from).anyMatch(found -> INJECTING.stream()
                        .anyMatch(found::isPresent));
    }
}
