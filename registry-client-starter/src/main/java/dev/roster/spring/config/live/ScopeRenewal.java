package dev.roster.spring.config.live;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The part of one refresh that replaces the beans in {@code @RefreshScope}. It creates them before they are needed, so
 * that callers neither wait for one nor meet one that cannot be created.
 */
public final class ScopeRenewal {

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final RefreshScope scope;
    /** Null if the application has declared a scope of its own, which cannot keep two beans of a name. */
    private final NonBlockingRefreshScope.@Nullable Renewal renewal;
    private final List<String> eager;
    private boolean published;

    public ScopeRenewal(ConfigurableApplicationContext context, RefreshScope scope) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.scope = scope;
        this.renewal = scope instanceof NonBlockingRefreshScope own ? own.beginRenewal() : null;
        this.eager = Stream.of(beans.getBeanDefinitionNames()).filter(name -> {
            BeanDefinition definition = beans.getBeanDefinition(name);
            return RefreshAutoConfiguration.REFRESH_SCOPE_NAME.equals(definition.getScope())
                    && !definition.isLazyInit();
        }).toList();
    }

    /** Creates those new beans that can be part of the trial. */
    public void prepare() {
        if (renewal != null) {
            renewal.stage(() -> eager.stream().filter(renewal::canTry).forEach(beans::getBean));
        }
    }

    /**
     * Creates the other new beans, and puts all into use.
     *
     * @param lastStep may use the new beans, and can still fail without the loss of the old ones
     */
    public void apply(Runnable lastStep) {
        Runnable creation = () -> {
            eager.forEach(beans::getBean);
            lastStep.run();
        };
        if (renewal == null) {
            published = true;
            scope.refreshAll();
            creation.run();
        } else {
            renewal.stage(creation);
            published = true;
            renewal.publish();
        }
    }

    /** Leaves only beans with the old values. The environment and the other beans must have them again. */
    public void undo() {
        if (renewal != null) {
            renewal.undo();
            if (published) {
                context.publishEvent(new RefreshScopeRefreshedEvent());
            }
        } else if (published) {
            scope.refreshAll();
        }
        eager.forEach(beans::getBean);
    }
}
