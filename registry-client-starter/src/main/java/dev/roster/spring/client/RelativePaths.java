package dev.roster.spring.client;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Binds paths of the client such as {@code ../orders.token}. Spring first looks for them in the servlet context, and Tomcat refuses that. */
final class RelativePaths extends AbstractBindHandler {

    private static final ConfigurationPropertyName CLIENT = ConfigurationPropertyName.of("roster.client");

    RelativePaths(BindHandler parent) {
        super(parent);
    }

    @Override
    public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
            Exception error) throws Exception {
        if (CLIENT.isAncestorOf(name) && target.getType().toClass() == Path.class) {
            return Path.of(context.getBinder().bind(name, Bindable.of(String.class)).get());
        }
        return super.onFailure(name, target, context, error);
    }
}
