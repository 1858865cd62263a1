package dev.roster.spring.config.startup;

import dev.roster.api.config.StartFailure;
import dev.roster.spring.config.binding.BindingProblems;
import dev.roster.spring.config.binding.DefinedBean;
import dev.roster.spring.config.binding.PlaceholderUse;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.load.PropertyChange;
import dev.roster.spring.config.usage.PropertyLayers;
import dev.roster.spring.config.usage.PropertyReads;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;

/** Looks in the exception of a failed start for evidence that a changed property has caused it. */
final class StartBlame {

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 30;
    private static final int MAX_NAME = 500;

    /** Many libraries report a failed connection without its cause. Hibernate misses the "JDBC metadata". */
    private static final Pattern UNREACHABLE = Pattern.compile(
            "connection (refused|reset|failed)|unreachable|unavailable"
                    + "|is down|timed out|(unable to|could not|cannot|failed to) (connect|reach)|JDBC metadata",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern LOCATION = Pattern.compile(
            "(ur[il]s?|hosts?|port|address(es)?|servers|nodes|endpoints?|user(name)?|database|path|locations?|file|store)"
                    + "(\\[\\d+])?$",
            Pattern.CASE_INSENSITIVE);
    private static final String DATABASE = "(?i)(data-?source|flyway|liquibase).*";
    private static final Pattern DATABASE_URL = Pattern.compile(DATABASE + "url$");
    private static final Pattern DATABASE_LOGIN = Pattern.compile(DATABASE + "(user(name)?|password)$");
    /** What follows the host and port of a URL, and what follows its path. */
    private static final String AFTER_ADDRESS = "(?<!/)[/?;](?!/).*";
    private static final String PARAMETERS = "[?;].*";
    private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}._-]+");

    private final List<Throwable> causes;
    private final Throwable root;
    private final String messages;
    private final ConfigurableEnvironment environment;
    private final List<DefinedBean> beans;
    private final @Nullable String failedBean;

    /** @param factory null if the start has failed before there was one */
    StartBlame(Throwable failure, ConfigurableEnvironment environment,
            @Nullable ConfigurableListableBeanFactory factory) {
        this.causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
        this.root = causes.get(causes.size() - 1);
        this.messages = causes.stream().map(cause -> Objects.toString(cause.getMessage(), ""))
                .collect(Collectors.joining("\n"));
        this.environment = environment;
        this.beans = factory == null ? List.of() : DefinedBean.allOf(factory);
        this.failedBean = causesOf(BeanCreationException.class).flatMap(cause -> Stream.ofNullable(cause.getBeanName()))
                .reduce((outer, inner) -> inner).orElse(null);
    }

    /** Returns the change with the strongest evidence, among those that no start has proven. */
    Optional<StartFailure> among(List<PropertyChange> unproven) {
        PropertyLayers layers = new PropertyLayers(environment.getPropertySources().stream().toList());
        List<PropertyChange> changes = unproven.stream().filter(one -> one.name().length() <= MAX_NAME
                && (one.after() == null || layers.overrider(one.item(), PropertyNames.of(one.name()), true) == null))
                .toList();
        return evidence().stream()
                .flatMap(test -> changes.stream().filter(change -> layers.withReferrers(PropertyNames.of(change.name()))
                        .stream().anyMatch(name -> test.test(new Suspect(change, name)))))
                .findFirst()
                // Not the message, which may quote a secret.
                .map(change -> new StartFailure(change.item().shownIn(""), change.name(),
                        root.getClass().getSimpleName()
                                + (failedBean == null ? " at the start" : " in bean '" + shown(failedBean) + "'")));
    }

    /** A change, with its own property or one whose placeholder names it. */
    private record Suspect(PropertyChange change, ConfigurationPropertyName name) {

        boolean matches(Pattern pattern) {
            return pattern.matcher(name.toString()).find();
        }
    }

    /** Returns what counts for this kind of failure, the strongest first. */
    private List<Predicate<Suspect>> evidence() {
        List<ConfigurationPropertyName> invalid = BindingProblems.of(causes.get(0), environment).stream()
                .map(problem -> PropertyNames.of(problem.property())).toList();
        Predicate<Suspect> bound = one -> invalid.stream().anyMatch(name -> PropertyNames.contains(name, one.name));
        if (root instanceof LinkageError || root instanceof VirtualMachineError) {
            return List.of();
        }
        if (invalid.isEmpty() && isExternal()) {
            return List.of(one -> one.matches(LOCATION) && quotesNewPart(one.change),
                    one -> one.matches(DATABASE_LOGIN) && hasSqlState("28"),
                    one -> one.matches(DATABASE_URL) && (hasSqlState("28") || hasSqlState("3D")
                            || (changesAddress(one.change)
                                    && (hasSqlState("08") || messages.contains("JDBC metadata")))));
        }
        PropertyReads reads = PropertyReads.of(environment);
        Predicate<Suspect> named = one -> one.name.getNumberOfElements() > 1 && quotes(one.name.toString());
        if (root instanceof NoSuchBeanDefinitionException) {
            return List.of(named, one -> reads.readers(one.name).stream().anyMatch(PropertyReads.Reader::isCondition));
        }
        Set<String> onStack = Stream.of(root.getStackTrace()).map(StackTraceElement::getClassName)
                .collect(Collectors.toSet());
        Predicate<ConfigurationPropertyName> used = usedBy(failedBeans(onStack));
        return List.of(bound, named,
                one -> one.change.after() != null && one.change.after().length() > "false".length()
                        && quotes(one.change.after()),
                one -> used.test(one.name),
                one -> reads.readers(one.name).stream().anyMatch(
                        reader -> reader.way() == PropertyReads.Way.DIRECT && onStack.contains(reader.type())),
                one -> one.name.toString().startsWith("server.")
                        && causes.stream().anyMatch(cause -> cause.getClass().getName().contains("WebServer")));
    }

    private boolean isExternal() {
        return UNREACHABLE.matcher(messages).find() || causes.stream().anyMatch(cause -> cause instanceof IOException
                || cause instanceof SQLException || cause instanceof TimeoutException);
    }

    /** The classes of SQL states are 08 for a connection, 28 for a login, and 3D for the name of a database. */
    private boolean hasSqlState(String kind) {
        return causesOf(SQLException.class).anyMatch(cause -> String.valueOf(cause.getSQLState()).startsWith(kind));
    }

    private static boolean changesAddress(PropertyChange change) {
        return !without(AFTER_ADDRESS, change.before()).equals(without(AFTER_ADDRESS, change.after()));
    }

    private boolean quotesNewPart(PropertyChange change) {
        Set<String> old = SEPARATOR.splitAsStream(without(PARAMETERS, change.before())).collect(Collectors.toSet());
        return SEPARATOR.splitAsStream(without(PARAMETERS, change.after()))
                .anyMatch(part -> part.length() > 1 && !old.contains(part) && quotes(part));
    }

    private static String without(String end, @Nullable String value) {
        return value == null ? "" : value.replaceFirst(end, "");
    }

    private boolean quotes(String text) {
        return Pattern.compile("(?<![\\w.-])" + Pattern.quote(text) + "(?![\\w-]|\\.\\w)").matcher(messages).find();
    }

    /** Returns the bean that could not be created with its configuration class, or else those whose code has thrown. */
    private List<DefinedBean> failedBeans(Set<String> onStack) {
        Set<String> names = beans.stream().filter(bean -> bean.name().equals(failedBean))
                .flatMap(bean -> Stream.concat(Stream.of(bean.name()),
                        Stream.ofNullable(bean.definition().getFactoryBeanName())))
                .collect(Collectors.toSet());
        return beans.stream().filter(bean -> failedBean == null
                ? onStack.contains(bean.maker().getName()) && !bean.maker().getName().startsWith("org.springframework.")
                : names.contains(bean.name())).toList();
    }

    /** Finds the properties in the annotations of some beans, and of the properties beans that they are or are given. */
    private Predicate<ConfigurationPropertyName> usedBy(List<DefinedBean> failed) {
        Set<Class<?>> given = new HashSet<>();
        for (DefinedBean bean : failed) {
            given.add(bean.type());
            Stream.<Executable>concat(Stream.ofNullable(bean.factoryMethod()),
                    Stream.of(bean.type().getDeclaredConstructors()))
                    .forEach(made -> given.addAll(List.of(made.getParameterTypes())));
            Stream.of(bean.type().getDeclaredFields()).map(Field::getType).forEach(given::add);
        }
        List<DefinedBean> properties = beans.stream().filter(bean -> given.contains(bean.type())).toList();
        List<Predicate<ConfigurationPropertyName>> annotations = failed.stream()
                .flatMap(bean -> PlaceholderUse.allOf(bean).stream()).map(use -> PropertyNames.referencesOf(use.text()))
                .toList();
        return name -> annotations.stream().anyMatch(use -> use.test(name))
                || properties.stream().anyMatch(bean -> bean.covers(name));
    }

    private <T> Stream<T> causesOf(Class<T> type) {
        return causes.stream().filter(type::isInstance).map(type::cast);
    }

    private String shown(String bean) {
        return beans.stream().filter(one -> one.name().equals(bean)).map(DefinedBean::shownName).findFirst()
                .orElse(bean);
    }
}
