package dev.roster.spring.config;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a bean method that receives the raw content of a configuration item, in any format. It is called with the
 * current version as soon as that is known, and after each change. Intermediate versions may be skipped.
 *
 * <p>The method has one parameter, a {@code String} for the content or a {@link dev.roster.api.config.ConfigItem}; it
 * is {@code null} when the item does not exist. All such methods are called by one thread, one after another. If one
 * throws, the exception is logged and the method is called again with the next change.
 */
@Documented
@Reflective
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface RosterConfigListener {

    /**
     * Returns the name of the item, {@code namespace/name} for one of another namespace than the application's.
     * Placeholders are resolved.
     */
    String value();
}
