package dev.roster.spring.config.rebind;

import dev.roster.spring.config.binding.PropertyNames;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindException;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Binds an object as Spring Boot binds the bean of a name, with the application's converters and validators, but if
 * need be only in part. It leaves all other bindings as they are.
 */
public final class PartialBinding implements ConfigurationPropertiesBindHandlerAdvisor {

    private static final ThreadLocal<@Nullable UnaryOperator<BindHandler>> NEXT = new ThreadLocal<>();

    @Override
    public BindHandler apply(BindHandler handler) {
        UnaryOperator<BindHandler> restriction = NEXT.get();
        NEXT.remove();
        return restriction == null ? handler : restriction.apply(handler);
    }

    /** Boot's binder remembers that a prefix had no properties, and then skips a class without a default constructor. */
    static void forgetEarlierBindings(BeanFactory beans) {
        new DirectFieldAccessor(processor(beans)).setPropertyValue("binder.binder", null);
    }

    /** @param defaults returns the object into which a property is bound in place of its getter's, or null */
    static void bindAll(BeanFactory beans, Object target, String bean, Defaults defaults) {
        bind(beans, target, bean, handler -> withDefaults(handler, defaults));
    }

    /** Supplies what a getter must not, since binding changes that object and the running bean has it too. */
    interface Defaults extends Function<ConfigurationPropertyName, @Nullable Object> {}

    private static BindHandler withDefaults(BindHandler handler, Defaults defaults) {
        return new AbstractBindHandler(handler) {
            @Override
            @SuppressWarnings("unchecked") // It is a copy of the property's own value.
            public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> type,
                    BindContext context) {
                T value = (T) defaults.apply(name);
                return super.onStart(name, value == null ? type : type.withSuppliedValue(() -> value), context);
            }
        };
    }

    /** Converts all values, and calls none of the object's own setters. */
    static void convertOnly(BeanFactory beans, Object target, String bean, ConfigurationPropertyName prefix,
            Defaults defaults) {
        bind(beans, target, bean, handler -> new Unvalidated(withDefaults(handler, defaults)) {
            @Override
            public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> type, BindContext context,
                    Object result) {
                return prefix.isParentOf(name) ? null : result;
            }
        });
    }

    /**
     * Binds some properties.
     *
     * @param bySetter whether all have setters, so that a list or map need not be changed in place
     */
    static void bindOnly(BeanFactory beans, Object target, String bean, Collection<ConfigurationPropertyName> names,
            boolean bySetter, Defaults defaults) {
        try {
            bindNamed(beans, target, bean, names, bySetter, defaults);
        } catch (ConfigurationPropertiesBindException wrongOrder) {
            // A running object may need another order: a pool's core size cannot grow beyond its old maximum.
            for (ConfigurationPropertyName name : names) {
                try {
                    bindNamed(beans, target, bean, List.of(name), bySetter, defaults);
                } catch (ConfigurationPropertiesBindException e) {
                    // The last attempt reports it, if it still fails.
                }
            }
            bindNamed(beans, target, bean, names, bySetter, defaults);
        }
    }

    private static void bindNamed(BeanFactory beans, Object target, String bean,
            Collection<ConfigurationPropertyName> names, boolean bySetter, Defaults defaults) {
        bind(beans, target, bean, handler -> new Unvalidated(withDefaults(handler, defaults)) {
            @Override
            public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> type,
                    BindContext context) {
                if (names.stream().noneMatch(one -> PropertyNames.contains(one, name) || name.isAncestorOf(one))) {
                    return null;
                }
                return super.onStart(name, bySetter && names.contains(name)
                        ? Bindable.<T>of(type.getType()).withAnnotations(type.getAnnotations())
                        : type, context);
            }
        });
    }

    private static void bind(BeanFactory beans, Object target, String bean, UnaryOperator<BindHandler> restriction) {
        NEXT.set(restriction);
        try {
            processor(beans).postProcessBeforeInitialization(target, bean);
        } finally {
            NEXT.remove();
        }
    }

    private static ConfigurationPropertiesBindingPostProcessor processor(BeanFactory beans) {
        return beans.getBean(ConfigurationPropertiesBindingPostProcessor.BEAN_NAME,
                ConfigurationPropertiesBindingPostProcessor.class);
    }

    /** An object that is bound in part need not be valid. */
    private static class Unvalidated extends AbstractBindHandler {
        Unvalidated(BindHandler handler) {
            super(handler);
        }

        @Override
        public void onFinish(ConfigurationPropertyName name, Bindable<?> type, BindContext context,
                @Nullable Object result) {}
    }
}
