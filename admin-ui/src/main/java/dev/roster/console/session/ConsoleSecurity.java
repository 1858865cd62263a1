package dev.roster.console.session;

import dev.roster.console.ConsoleProperties;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.Trust;
import dev.roster.console.provider.IdentityProvider;
import dev.roster.console.provider.ProviderProperties;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.scheduling.support.TaskUtils;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer;
import org.springframework.security.web.DefaultRedirectStrategy;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.AccessDeniedHandlerImpl;
import org.springframework.security.web.authentication.AuthenticationSuccessHandler;
import org.springframework.security.web.authentication.ForwardAuthenticationFailureHandler;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.csrf.XorCsrfTokenRequestAttributeHandler;
import org.springframework.security.web.header.HeaderWriterFilter;
import org.springframework.security.web.header.writers.CrossOriginOpenerPolicyHeaderWriter.CrossOriginOpenerPolicy;
import org.springframework.security.web.header.writers.CrossOriginResourcePolicyHeaderWriter.CrossOriginResourcePolicy;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;
import org.springframework.security.web.savedrequest.NullRequestCache;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.WebUtils;

/** The console's filter chain. It answers for {@code /} and {@code /console} only; the API has a chain of its own. */
@Configuration(proxyBeanMethods = false)
class ConsoleSecurity {
    /** After the chains of the API and the Actuator. */
    static final int ORDER = 100;
    static final String REFUSED_PAGE = "/console/problem/refused";

    private static final String CSRF_COOKIE = "ROSTER_CSRF";
    private static final String SIGN_OUT = "/console/sign-out";

    @Bean
    Sessions consoleSessions(Gateway gateway, ConsoleProperties properties,
            ObjectProvider<InstantSource> clock) {
        return new Sessions(gateway, properties.sessionTimeout(), clock.getIfUnique(InstantSource::system),
                new SecureRandom());
    }

    /** Not a candidate for injection, so that Boot and the server do not take it for their scheduler. */
    @Bean(autowireCandidate = false, destroyMethod = "shutdownNow")
    ScheduledExecutorService consoleSessionMaintenance(Sessions sessions) {
        ScheduledExecutorService timer = Executors
                .newSingleThreadScheduledExecutor(Thread.ofVirtual().name("console-sessions").factory());
        var _ = timer.scheduleWithFixedDelay(
                TaskUtils.decorateTaskWithErrorHandler(sessions::maintain, null, true), 5, 5, TimeUnit.SECONDS);
        return timer;
    }

    @Bean
    SessionCookies consoleSessionCookies(Sessions sessions, ObjectProvider<IdentityProvider> providers, Gateway gateway,
            ObjectProvider<InstantSource> clock) {
        IdentityProvider provider = providers.getIfAvailable();
        if (provider == null) {
            return new SessionCookies(sessions, _ -> true);
        }
        return new SessionCookies(sessions, new TokenRefresh(provider::refresh, sessions, gateway,
                clock.getIfUnique(InstantSource::system), time -> LockSupport.parkNanos(time.toNanos()))::keepValid);
    }

    @Bean
    @ConditionalOnProperty("roster.console.oidc.issuer")
    IdentityProvider consoleIdentityProvider(ProviderProperties properties, ObjectProvider<SslBundles> bundles,
            ObjectProvider<InstantSource> clock) {
        String bundle = properties.sslBundle();
        return new IdentityProvider(properties,
                bundle == null
                        ? null
                        : Trust.of("roster.console.oidc.ssl-bundle", bundle, bundles.getObject())
                                .getSocketFactory(),
                clock.getIfUnique(InstantSource::system));
    }

    @Bean
    @Order(ORDER)
    SecurityFilterChain consoleFilterChain(HttpSecurity http, Gateway gateway, SessionCookies cookies,
            ObjectProvider<IdentityProvider> provider) throws Exception {
        AuthenticationSuccessHandler signedIn = (request, response, user) -> goOn(request, response,
                Destination.checked(request.getParameter("to")));
        provider.ifAvailable(present -> letInByProvider(http, present));
        return http.securityMatcher("/", "/console", "/console/**")
                .securityContext(context -> context.securityContextRepository(cookies))
                .authenticationManager(new ProviderManager(new SignInProvider(gateway)))
                .authorizeHttpRequests(
                        requests -> requests.dispatcherTypeMatchers(DispatcherType.FORWARD, DispatcherType.ERROR)
                                .permitAll().requestMatchers("/", SignInController.PAGE, "/console/assets/**",
                                        "/console/preferences", "/console/problem/address")
                                .permitAll().anyRequest().authenticated())
                .formLogin(form -> form.loginPage(SignInController.PAGE).successHandler(signedIn)
                        .failureHandler(new ForwardAuthenticationFailureHandler(SignInController.FAILED)))
                .logout(logout -> logout.logoutUrl(SIGN_OUT)
                        .logoutSuccessUrl(SignInController.PAGE + "?left"))
                .requestCache(cache -> cache.requestCache(new NullRequestCache()))
                .exceptionHandling(exceptions -> exceptions
                        .authenticationEntryPoint((request, response, e) -> askToSignIn(request, response))
                        .accessDeniedHandler(ConsoleSecurity::refuse))
                .csrf(csrf -> csrf.csrfTokenRepository(csrfTokens()).csrfTokenRequestHandler(tokenAtOnce())
                        .ignoringRequestMatchers(ConsoleSecurity::isOwnSignInOrOut))
                .addFilterAfter(new CrossSiteArrivalFilter(), HeaderWriterFilter.class)
                .addFilterAfter(new ForeignFormFilter(refusedPage()), CsrfFilter.class)
                .headers(ConsoleSecurity::headers).build();
    }

    private static void letInByProvider(HttpSecurity http, IdentityProvider provider) {
        ProviderSignOut signOut = new ProviderSignOut(provider);
        http.authorizeHttpRequests(requests -> requests
                .requestMatchers(ProviderSignInController.BEGIN, ProviderSignInController.DONE).permitAll())
                .logout(logout -> logout.addLogoutHandler(signOut).logoutSuccessHandler(signOut));
    }

    @Bean
    WebMvcConfigurer consoleRosterArguments(Gateway gateway) {
        return new WebMvcConfigurer() {
            @Override
            public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
                resolvers.add(new RosterArgumentResolver(gateway));
            }
        };
    }

    private static void headers(HeadersConfigurer<HttpSecurity> headers) {
        headers.cacheControl(cache -> cache.disable()).addHeaderWriter((request, response) -> {
            // Spring Security's own writer gives way to the Expires header that Jetty adds to every cookie.
            if (!response.containsHeader(HttpHeaders.CACHE_CONTROL)) {
                response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            }
        }).contentSecurityPolicy(policy -> policy.policyDirectives(ContentSecurityPolicy.DEFAULT))
                .referrerPolicy(referrer -> referrer.policy(ReferrerPolicy.SAME_ORIGIN))
                .permissionsPolicyHeader(
                        permissions -> permissions.policy("camera=(), microphone=(), geolocation=(), payment=()"))
                .crossOriginOpenerPolicy(opener -> opener.policy(CrossOriginOpenerPolicy.SAME_ORIGIN))
                .crossOriginResourcePolicy(resource -> resource.policy(CrossOriginResourcePolicy.SAME_ORIGIN));
    }

    /** A member that cannot look the session up yet says so: the user may well be signed in. */
    private static void askToSignIn(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        if (request.getAttribute(SessionCookies.UNDECIDED) == null) {
            goOn(request, response, signInFor(request));
        } else {
            request.getRequestDispatcher(SignInController.UNDECIDED).forward(request, response);
        }
    }

    /** With the form that the request has, else to a page. */
    private static void goOn(HttpServletRequest request, HttpServletResponse response, String page)
            throws IOException, ServletException {
        if (UnsentForm.of(request).isPresent()) {
            request.getRequestDispatcher(UnsentForm.PAGE).forward(request, response);
        } else {
            new DefaultRedirectStrategy().sendRedirect(request, response, page);
        }
    }

    /** Signing in makes the forms of other windows stale. They are offered again only if the browser vouches that they are ours. */
    private static void refuse(HttpServletRequest request, HttpServletResponse response, AccessDeniedException refusal)
            throws IOException, ServletException {
        if (ForeignFormFilter.isOwn(request) && UnsentForm.of(request).isPresent()) {
            request.getRequestDispatcher(UnsentForm.PAGE).forward(request, response);
        } else {
            refusedPage().handle(request, response, refusal);
        }
    }

    /** These two forms cannot be offered again when another tab has made their token stale, so the browser's word is enough. */
    private static boolean isOwnSignInOrOut(HttpServletRequest request) {
        String path = request.getRequestURI().substring(request.getContextPath().length());
        return (path.equals(SignInController.PAGE) || path.equals(SIGN_OUT)) && ForeignFormFilter.isOwn(request)
                && WebUtils.getCookie(request, CSRF_COOKIE) != null;
    }

    private static String signInFor(HttpServletRequest request) {
        String to = Destination.of(request);
        return Destination.START.equals(to)
                ? SignInController.PAGE
                : SignInController.PAGE + "?to=" + URLEncoder.encode(to, StandardCharsets.UTF_8);
    }

    private static AccessDeniedHandlerImpl refusedPage() {
        AccessDeniedHandlerImpl handler = new AccessDeniedHandlerImpl();
        handler.setErrorPage(REFUSED_PAGE);
        return handler;
    }

    /** Spring would wait for the first form, when the beginning of a long page has gone out and no cookie can be set any more. */
    private static XorCsrfTokenRequestAttributeHandler tokenAtOnce() {
        XorCsrfTokenRequestAttributeHandler handler = new XorCsrfTokenRequestAttributeHandler();
        handler.setCsrfRequestAttributeName(null);
        return handler;
    }

    private static CookieCsrfTokenRepository csrfTokens() {
        CookieCsrfTokenRepository tokens = new CookieCsrfTokenRepository();
        tokens.setCookieName(CSRF_COOKIE);
        tokens.setCookieCustomizer(cookie -> cookie.sameSite("Strict"));
        return tokens;
    }
}
