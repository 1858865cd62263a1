package dev.roster.console;

import dev.roster.console.gateway.ServerLink;
import dev.roster.console.gateway.Trust;
import dev.roster.console.layout.Languages;
import dev.roster.console.layout.Moments;
import dev.roster.console.layout.Texts;
import java.net.URI;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.LocaleResolver;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** What the console needs of the web application around it. */
@Configuration(proxyBeanMethods = false)
class ConsoleWeb implements WebMvcConfigurer {
    /** A configuration item of 1 MiB whose every byte is percent-encoded in a form, and the fields beside it. */
    private static final int MAX_FORM_BYTES = 4 * 1024 * 1024;

    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        // Archives carry one fixed time, so only the content can tell whether a browser's copy is current.
        registry.addResourceHandler("/console/assets/**").addResourceLocations("classpath:/console/assets/")
                .setCacheControl(CacheControl.noCache()).setUseLastModified(false).setEtagGenerator(new AssetTags());
    }

    @Override
    public void addViewControllers(ViewControllerRegistry registry) {
        registry.addRedirectViewController("/", "/console");
    }

    /** Named as Spring looks it up; the server has no messages of its own. */
    @Bean("messageSource")
    MessageSource messageSource() {
        return Texts.source();
    }

    /** Named as Spring MVC looks it up. */
    @Bean("localeResolver")
    LocaleResolver localeResolver() {
        return Languages.resolver();
    }

    @Bean("consoleMoments")
    Moments consoleMoments(MessageSource messages, ObjectProvider<InstantSource> clock) {
        return new Moments(messages, clock.getIfUnique(InstantSource::system));
    }

    /** That to the server around the console, if there is one and no other is named. */
    @Bean
    @Primary
    ServerLink consoleServerLink(ConsoleProperties properties, ObjectProvider<ServerLink.Own> own,
            ObjectProvider<SslBundles> bundles) {
        URI named = properties.serverUrl();
        ServerLink.Own around = named == null ? own.getIfAvailable() : null;
        if (around != null) {
            return around;
        }
        String bundle = properties.sslBundle();
        return new ServerLink.Remote(named == null ? ConsoleProperties.DEFAULT_SERVER : named,
                bundle == null ? null : Trust.of("roster.console.ssl-bundle", bundle, bundles.getObject()));
    }

    /** After Boot's own, which take the same settings from {@code server.*}. */
    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    WebServerFactoryCustomizer<JettyServletWebServerFactory> consoleServer() {
        return factory -> factory.addServerCustomizers(new FormSize(MAX_FORM_BYTES), new PageCompression());
    }
}
