package dev.roster.console;

import dev.roster.console.gateway.ServerLink;
import dev.roster.console.gateway.Trust;
import dev.roster.console.layout.Languages;
import dev.roster.console.layout.Moments;
import dev.roster.console.layout.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.compression.server.CompressionConfig;
import org.eclipse.jetty.compression.server.CompressionHandler;
import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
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
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.util.DigestUtils;
import org.springframework.web.servlet.LocaleResolver;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** What the console needs of the web application around it. */
@Configuration(proxyBeanMethods = false)
class ConsoleWeb implements WebMvcConfigurer {
    /** A configuration item of 1 MiB whose every byte is percent-encoded in a form, and the fields beside it. */
    private static final int MAX_FORM_BYTES = 4 * 1024 * 1024;
    private static final String PAGES = "/console/*";

    private final Map<Resource, String> assetTags = new ConcurrentHashMap<>();

    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        // Archives carry one fixed time, so only the content can tell whether a browser's copy is current.
        registry.addResourceHandler("/console/assets/**").addResourceLocations("classpath:/console/assets/")
                .setCacheControl(CacheControl.noCache()).setUseLastModified(false)
                .setEtagGenerator(asset -> assetTags.computeIfAbsent(asset, ConsoleWeb::tag));
    }

    private static String tag(Resource asset) {
        try {
            return '"' + DigestUtils.md5DigestAsHex(asset.getContentAsByteArray()) + '"';
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        return factory -> factory.addServerCustomizers(ConsoleWeb::allowLargeForms, ConsoleWeb::compressPages);
    }

    /** Jetty takes 200 kB. Forms alone: bodies of the API are limited by the API. */
    private static void allowLargeForms(Server server) {
        for (ServletContextHandler context : server.getDescendants(ServletContextHandler.class)) {
            context.setMaxFormContentSize(Math.max(MAX_FORM_BYTES, context.getMaxFormContentSize()));
        }
    }

    /**
     * Only for {@code GET}: responses to forms may show a new secret, which their compressed size would help to guess.
     * Requests are never unpacked, and the API is left alone: {@code server.compression} would do both.
     */
    private static void compressPages(Server server) {
        CompressionHandler handler = new CompressionHandler();
        handler.putConfiguration(PAGES, CompressionConfig.builder().compressIncludeMethod("GET")
                .compressIncludeMimeType(MediaType.TEXT_HTML_VALUE).compressIncludeMimeType("text/javascript")
                .compressIncludeMimeType(MediaType.APPLICATION_JSON_VALUE).decompressExcludePath(PAGES).build());
        server.insertHandler(handler);
    }
}
